package io.entrain.gpu.ptx;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the text of kernels that nvcc has written. What it does not know is an error. */
final class PtxParser {
  private static final Pattern COMMENT =
      Pattern.compile("//[^\n]*|/\\*.*?\\*/|^\\s*\\.(?:loc|file)\\b[^\n]*", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern KERNEL = Pattern.compile("(?:\\.visible\\s+)?\\.entry\\s+([\\w$]+)\\s*\\(([^)]*)\\)([^{]*)\\{");
  private static final Pattern DIRECTIVE = Pattern.compile("\\s*\\.(version|target|address_size)\\b[^\n]*");
  private static final Pattern SHARED =
      Pattern.compile("\\s*(?:\\.extern\\s+)?\\.shared\\s+\\.align\\s+(\\d+)\\s+\\.b8\\s+([\\w$]+)\\s*\\[(\\d*)\\]\\s*;");
  private static final Pattern PARAMETER =
      Pattern.compile("\\.param\\s+(?:\\.align\\s+(\\d+)\\s+)?\\.(\\w+)\\s+([\\w$]+)(?:\\[(\\d+)\\])?");
  private static final Pattern MAX_THREADS = Pattern.compile("\\.maxntid\\s+(\\d+)");
  private static final Pattern LABEL = Pattern.compile("\\s*([\\w$]+):");

  private static final Pattern SPACES = Pattern.compile("\\s+");
  private final String text;
  private final int[] lineEnds;

  /** Where the dynamic shared memory of the module begins; its name is the same in all kernels. */
  private final Map<String, Integer> shared = new LinkedHashMap<>();

  private int sharedBytes;

  private PtxParser(String text) {
    this.text = text;
    this.lineEnds = IntStream.range(0, text.length()).filter(at -> text.charAt(at) == '\n').toArray();
  }

  /** The kernels of a module by name. */
  static Map<String, Program> parse(String text) {
    // Comments become spaces, so that lines keep their numbers.
    String plain = COMMENT.matcher(text).replaceAll(match -> match.group().replaceAll("[^\n]", " "));
    return new PtxParser(plain).parse();
  }

  private Map<String, Program> parse() {
    Map<String, Program> programs = new LinkedHashMap<>();
    Matcher kernel = KERNEL.matcher(text);
    int at = 0;
    while (kernel.find(at)) {
      declareShared(text.substring(at, kernel.start()), at);
      int end = closingBrace(kernel.end());
      programs.put(kernel.group(1), program(kernel, end));
      at = end + 1;
    }
    declareShared(text.substring(at), at);
    return programs;
  }

  private void declareShared(String declarations, int at) {
    Matcher variable = SHARED.matcher(declarations);
    StringBuilder rest = new StringBuilder();
    while (variable.find()) {
      variable.appendReplacement(rest, "");
      int alignment = Integer.parseInt(variable.group(1));
      sharedBytes = (sharedBytes + alignment - 1) / alignment * alignment;
      if (variable.group(3).isEmpty()) {
        shared.put(variable.group(2), -1);
      } else {
        shared.put(variable.group(2), sharedBytes);
        sharedBytes += Integer.parseInt(variable.group(3));
      }
    }
    variable.appendTail(rest);
    String unknown = DIRECTIVE.matcher(rest).replaceAll("").strip();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "near line " + line(at) + " of the PTX: unknown declaration: " + unknown.lines().findFirst().orElse(""));
    }
  }

  private Program program(Matcher kernel, int end) {
    Map<String, Long> symbols = new HashMap<>();
    int parameterBytes = parameters(kernel.group(2), symbols);
    List<Statement> statements = new ArrayList<>();
    Map<String, Integer> labels = new HashMap<>();
    List<Statement> declarations = new ArrayList<>();
    statements(kernel.end(), end, statements, labels, declarations);
    // Variables of the kernel itself were declared by now.
    int staticBytes = (sharedBytes + 15) / 16 * 16;
    shared.forEach((name, offset) -> symbols.put(name, (long) (offset < 0 ? staticBytes : offset)));
    Registers registers = new Registers(symbols);
    for (Statement declaration : declarations) {
      registers.declare(declaration.operand(0).split("\\s+")[0], declaration.text().replaceFirst("^\\.reg\\s+\\S+\\s+", ""));
    }
    Decoder decoder = new Decoder(registers, labels);
    Instruction[] code = statements.stream().map(decoder::decode).toArray(Instruction[]::new);
    Matcher threads = MAX_THREADS.matcher(kernel.group(3));
    return new Program(
        kernel.group(1),
        code,
        statements,
        new Program.RegisterFile(registers.initialWords(), registers.initialLongs()),
        new ConcurrentLinkedQueue<>(),
        registers.initialPredicates(),
        parameterBytes,
        staticBytes,
        threads.find() ? Integer.parseInt(threads.group(1)) : 1024);
  }

  private static int parameters(String list, Map<String, Long> symbols) {
    int end = 0;
    int largest = 1;
    Matcher parameter = PARAMETER.matcher(list);
    while (parameter.find()) {
      int size = Integer.parseInt(parameter.group(2).substring(1)) / 8;
      int alignment = parameter.group(1) == null ? size : Integer.parseInt(parameter.group(1));
      end = (end + alignment - 1) / alignment * alignment;
      symbols.put(parameter.group(3), (long) end);
      end += parameter.group(4) == null ? size : size * Integer.parseInt(parameter.group(4));
      largest = Math.max(largest, alignment);
    }
    return (end + largest - 1) / largest * largest;
  }

  private void statements(int begin, int end, List<Statement> code, Map<String, Integer> labels, List<Statement> declarations) {
    int at = begin;
    while (true) {
      at = skip(at, end);
      if (at >= end) {
        return;
      }
      Matcher label = LABEL.matcher(text).region(at, end);
      if (label.lookingAt()) {
        labels.put(label.group(1), code.size());
        at = label.end();
        continue;
      }
      int semicolon = text.indexOf(';', at);
      String statement = text.substring(at, semicolon).strip();
      if (statement.indexOf('\t') >= 0 || statement.indexOf('\n') >= 0 || statement.contains("  ")) {
        statement = SPACES.matcher(statement).replaceAll(" ");
      }
      Statement parsed = Statement.parse(line(at), statement);
      if (statement.startsWith(".reg ")) {
        declarations.add(parsed);
      } else if (statement.contains(".shared ") && statement.startsWith(".")) {
        declareShared(statement + ";", at);
      } else if (!statement.startsWith(".pragma ")) {
        code.add(parsed);
      }
      at = semicolon + 1;
    }
  }

  /** Skips spaces and the braces of scopes. */
  private int skip(int begin, int end) {
    int at = begin;
    while (at < end && (Character.isWhitespace(text.charAt(at)) || text.charAt(at) == '{' || text.charAt(at) == '}')) {
      at++;
    }
    return at;
  }

  private int closingBrace(int begin) {
    int depth = 1;
    int at = begin;
    while (depth > 0) {
      char c = text.charAt(at++);
      depth += c == '{' ? 1 : c == '}' ? -1 : 0;
    }
    return at - 1;
  }

  private int line(int at) {
    int found = Arrays.binarySearch(lineEnds, at);
    return (found < 0 ? -found - 1 : found) + 1;
  }
}
