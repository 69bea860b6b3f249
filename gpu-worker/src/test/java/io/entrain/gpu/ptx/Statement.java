package io.entrain.gpu.ptx;

import java.util.ArrayList;
import java.util.List;

/**
 * A line of code, taken apart.
 *
 * @param line where it is in the PTX text, from 1
 * @param text as written
 * @param guard the predicate that selects lanes, with {@code !} before it for the others; empty if all run it
 * @param opcode the name of the instruction with all its qualifiers
 * @param operands as written; a vector in braces is one operand
 */
record Statement(int line, String text, String guard, String opcode, List<String> operands) {
  /** Takes a statement apart, which has no semicolon. */
  static Statement parse(int line, String text) {
    String rest = text;
    String guard = "";
    if (rest.startsWith("@")) {
      int end = rest.indexOf(' ');
      guard = rest.substring(1, end);
      rest = rest.substring(end).strip();
    }
    int space = rest.indexOf(' ');
    String opcode = space < 0 ? rest : rest.substring(0, space);
    return new Statement(line, text, guard, opcode, space < 0 ? List.of() : split(rest.substring(space)));
  }

  /** Splits at commas that are not in braces. */
  static List<String> split(String list) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int begin = 0;
    for (int i = 0; i < list.length(); i++) {
      char c = list.charAt(i);
      if (c == '{') {
        depth++;
      } else if (c == '}') {
        depth--;
      } else if (c == ',' && depth == 0) {
        parts.add(list.substring(begin, i).strip());
        begin = i + 1;
      }
    }
    parts.add(list.substring(begin).strip());
    return parts;
  }

  /** The operand at a place. */
  String operand(int index) {
    return operands.get(index);
  }

  /** The registers of an operand that is a vector in braces, or the operand alone. */
  List<String> vector(int index) {
    String operand = operand(index);
    return operand.startsWith("{") ? split(operand.substring(1, operand.length() - 1)) : List.of(operand);
  }

  /** Whether a qualifier is in the opcode. */
  boolean has(String qualifier) {
    return (opcode + ".").contains("." + qualifier + ".");
  }

  /** An error about this statement. */
  IllegalArgumentException error(String message) {
    return new IllegalArgumentException("line " + line + " of the PTX: " + text + ": " + message);
  }
}
