package io.entrain.gpu.ptx;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.gpu.driver.DeviceBuffer;
import io.entrain.gpu.driver.KernelArguments;
import io.entrain.gpu.driver.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares each instruction that computes with results of an independent program. */
final class InstructionTest {
  private static final int MAX_OPERANDS = 4;

  /** One kernel for each opcode: a thread takes the operands of one case and stores the result. */
  private static final String KERNEL =
      """
          .visible .entry k%d(.param .align 8 .b8 args[24])
          {
            .reg .pred %%p<2>; .reg .b32 %%r<12>; .reg .b64 %%rd<12>;
            ld.param.v2.u64 {%%rd8, %%rd9}, [args];
            ld.param.u32 %%r8, [args+16];
            mov.u32 %%r9, %%tid.x;
            setp.ge.u32 %%p1, %%r9, %%r8;
            @%%p1 bra $END;
            mul.wide.u32 %%rd10, %%r9, 32;
            add.s64 %%rd8, %%rd8, %%rd10;
            mul.wide.u32 %%rd10, %%r9, 8;
            add.s64 %%rd9, %%rd9, %%rd10;
            %s
          $END:
            ret;
          }
          """;

  private record Case(List<String> operands, String result) {}

  @Test
  void shouldComputeWhatTheManualSays() throws IOException {
    Map<String, List<Case>> cases = cases();
    List<String> opcodes = List.copyOf(cases.keySet());
    StringBuilder module = new StringBuilder(".version 7.0\n.target sm_70\n.address_size 64\n");
    for (int i = 0; i < opcodes.size(); i++) {
      module.append(KERNEL.formatted(i, statements(opcodes.get(i), cases.get(opcodes.get(i)).getFirst())));
    }
    List<String> wrong = new ArrayList<>();
    try (PtxDriver device = new PtxDriver(1)) {
      var kernels = device.load(module.toString());
      for (int i = 0; i < opcodes.size(); i++) {
        List<Case> some = cases.get(opcodes.get(i));
        long[] operands = some.stream().flatMapToLong(each -> Arrays.stream(padded(each.operands()))).toArray();
        long[] results = new long[some.size()];
        try (DeviceBuffer input = device.allocate(8L * operands.length); DeviceBuffer output = device.allocate(8L * results.length)) {
          input.write(0, MemorySegment.ofArray(operands));
          kernels.kernel("k" + i).launch(Launch.of(1, 64, 0), new KernelArguments().pointer(input).pointer(output).int32(some.size()));
          output.read(0, MemorySegment.ofArray(results));
        }
        for (int j = 0; j < results.length; j++) {
          String result = HexFormat.of().toHexDigits(results[j], some.get(j).result().length());
          if (!result.equals(some.get(j).result())) {
            wrong.add(opcodes.get(i) + " " + some.get(j) + " gives " + result);
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void shouldBeTestedCompletely() throws IOException {
    Set<String> missing = Operation.opcodes();
    missing.removeAll(cases().keySet());
    assertThat(missing).isEmpty();
  }

  private static Map<String, List<Case>> cases() throws IOException {
    Map<String, List<Case>> cases = new TreeMap<>();
    try (InputStream file = Objects.requireNonNull(InstructionTest.class.getResourceAsStream("instructions.txt"))) {
      for (String line : new String(file.readAllBytes(), StandardCharsets.US_ASCII).lines().skip(1).toList()) {
        List<String> words = List.of(line.split(" "));
        cases.computeIfAbsent(words.getFirst(), key -> new ArrayList<>())
            .add(new Case(words.subList(1, words.size() - 2), words.getLast()));
      }
    }
    return cases;
  }

  private static long[] padded(List<String> operands) {
    return Arrays.copyOf(operands.stream().mapToLong(HexFormat::fromHexDigitsToLong).toArray(), MAX_OPERANDS);
  }

  private static String statements(String opcode, Case example) {
    StringBuilder text = new StringBuilder();
    StringBuilder names = new StringBuilder();
    for (int i = 0; i < example.operands().size(); i++) {
      boolean isLong = example.operands().get(i).length() > 8;
      String register = (isLong ? "%rd" : "%r") + i;
      text.append("ld.global.b%d %s, [%%rd8+%d];\n".formatted(isLong ? 64 : 32, register, 8 * i));
      names.append(", ").append(register);
    }
    String store = "st.global.u64 [%rd9], %rd7;\n";
    if (example.result().length() == 1) {
      return text + opcode + " %p0" + names + ";\nselp.u64 %rd7, 1, 0, %p0;\n" + store;
    } else if (example.result().length() > 8) {
      return text + opcode + " %rd7" + names + ";\n" + store;
    }
    return text + opcode + " %r7" + names + ";\ncvt.u64.u32 %rd7, %r7;\n" + store;
  }
}
