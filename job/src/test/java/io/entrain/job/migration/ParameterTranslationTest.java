package io.entrain.job.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.entrain.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterTranslationTest {
  private static final String NETWORK = """
      Ncells = 4
      Ne = 2
      dt = 0.1
      tau_meme = 10
      tau_memi = 20
      threshe = 1.0
      threshi = 1.0
      cellModel_file = /julia/src/cellModel-LIF.jl
      cellModel_args.thresh = [1.0, 1.0, 1.0, 1.0]
      cellModel_args.invtau_mem = [0.1, 0.1, 0.05, 0.05]
      """;

  @TempDir
  Path folder;

  private String exported(String lines, String... settings) throws IOException {
    Files.writeString(folder.resolve("param.txt"), NETWORK + lines);
    return ParameterTranslation.of(OriginalParameters.read(folder).orElseThrow(), true).text(List.of(settings));
  }

  private Translation script(String text) throws IOException {
    return ParameterScript.translate(Files.writeString(folder.resolve("param.jl"), text));
  }

  @Test
  void shouldKeepTheConstantsOfSingleNeurons() throws IOException {
    assertThat(exported("")).contains("cell_model = lif\n").doesNotContain("C_mem");
    assertThat(exported("cellModel_args.thresh = [1.0, 1.5, 1.0, 1.0]")).contains("cell_model = glif1\n", "thresh = [1, 1.5, 1, 1]\n");
    assertThat(exported("cellModel_args.invtau_mem = [0.1, 0.1, 0.1, 0.1]")).contains("cell_model = glif1\n", "C_mem = [10, 10, 10, 10]\n");
  }

  @Test
  void shouldConvertExportedUnits() throws IOException {
    String time = "Reconstruct@Dimensions{(Reconstruct@Dimension{Time}((1//1,)),)}()";
    String quantity = "Reconstruct@Quantity{Int64,%s,FreeUnits{(Reconstruct@Unit{Second,%1$s}((-6, 1//1)),),%1$s,nothing}}((300,))";

    assertThat(exported("refrac = " + quantity.formatted(time))).contains("refrac = 0.3\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock = """
          choose_task_func = (i, n)->i % 3 + 1      | choose_task = in_turn
          cellModel_file = /home/Izhikevich.jl      | cell_model = Izhikevich.java
          cellModel_args.dt = 0.05                  | cell_model = lif
          """)
  void shouldStopAtWhatHasNoCounterpartUntilItIsReplaced(String line, String setting) throws IOException {
    assertThatThrownBy(() -> exported(line)).isInstanceOf(ConfigException.class).hasMessageContaining(line).hasMessageContaining("`set`");
    assertThat(exported(line, setting)).endsWith(setting + "\n");
  }

  @Test
  void shouldKnowTheOrdersOfTasks() throws IOException {
    assertThat(exported("choose_task_func = (i, n)->begin #= param.jl:3 =# i % n + 1 end")).doesNotContain("choose_task");
    assertThat(exported("choose_task_func = (i, n)->begin rand(1:n) end")).contains("choose_task = random");
  }

  @Test
  void shouldTakePlainAssignmentsAndAskForParametersThatOtherStatementsChange() throws IOException {
    Translation translation = script("""
        #= Ncells = 1
        =#
        Ncells = 1_000  # neurons
        Ne = floor(Int, Ncells*0.8)
        dt = 100μs
        pree = prie = 0.1
        noise_model=:current
        if Ncells > 10
          K = 5
        end
        L = 2*K
        stimulus_args = (; dt,
                           sig = 0.2)
        tau_plas = 70 .+ rand(Ncells)
        PCompute = :small
        """);

    assertThatThrownBy(() -> translation.text(List.of()))
        .hasMessageContainingAll("line 8 changes K", "line 11 changes L", "line 14 changes tau_plas", "`set`, such as 'K = VALUE'");
    assertThat(translation.text(List.of("K = 5", "L = 10", "tau_plas = 70")).lines().skip(1)).containsExactly(
        "learning = original", "Ncells = 1000", "Ne = \"floor(Ncells*0.8)\"", "dt = 100 us", "pree = 0.1", "prie = 0.1",
        "noise_model = current", "PCompute = small", "K = 5", "L = 10", "tau_plas = 70");
    assertThat(translation.notes()).map(note -> note.replaceAll("param.jl, line (\\d+), was not translated: (\\w+).*", "$1 $2"))
        .containsExactly("12 stimulus_args");
  }

  @Test
  void shouldTranslateOrReportAnyProgram() throws IOException {
    List<String> words = List.of(
        "K", "dt", "=", "=", " ", "1", "0.5", "ms", "(", ")", "[", "end", "if", "\n", "\n", "#", "#=", "=#", "\"", "*", "$", "\\", ":a",
        "sqrt(");
    SplittableRandom random = new SplittableRandom(3);
    for (int attempt = 0; attempt < 300; attempt++) {
      String program = random.ints(random.nextInt(20), 0, words.size()).mapToObj(words::get).collect(Collectors.joining());
      Translation translation = script("Ne = 7\n" + program);

      assertThat(ConfigFactory.parseString(translation.text(List.of("K = 1", "dt = 1"))).getInt("Ne")).as(program).isEqualTo(7);
    }
  }
}
