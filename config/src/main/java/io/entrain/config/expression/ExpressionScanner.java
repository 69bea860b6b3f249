package io.entrain.config.expression;

import org.jspecify.annotations.Nullable;

/** Splits an expression into numbers, words, texts and operators. */
final class ExpressionScanner {
  private final String text;
  private int at;

  ExpressionScanner(String text) {
    this.text = text;
  }

  /** Index of the next character that is not white space. Non-breaking spaces, which some keyboards produce, count as white space. */
  int position() {
    while (at < text.length() && (Character.isWhitespace(text.charAt(at)) || Character.isSpaceChar(text.charAt(at)))) {
      at++;
    }
    return at;
  }

  boolean atEnd() {
    return position() == text.length();
  }

  /** Skips the next character if it is {@code expected}; returns whether it was. */
  boolean take(char expected) {
    if (atEnd() || text.charAt(at) != expected) {
      return false;
    }
    at++;
    return true;
  }

  /** Skips {@code expected} if the text continues with it; returns whether it did. */
  boolean take(String expected) {
    if (!text.startsWith(expected, position())) {
      return false;
    }
    at += expected.length();
    return true;
  }

  /** As {@link #take(String)}, for a whole word. */
  boolean takeWord(String expected) {
    int begin = position();
    if (word().equals(expected)) {
      return true;
    }
    at = begin;
    return false;
  }

  /** Whether the text continues with this word. */
  boolean isAtWord(String expected) {
    int begin = position();
    boolean found = takeWord(expected);
    at = begin;
    return found;
  }

  /** Reads a text in single or double quotes; null if there is none at this position. */
  @Nullable
  String quoted() throws ValueException {
    int begin = position();
    if (atEnd() || "\"'".indexOf(text.charAt(begin)) < 0) {
      return null;
    }
    int end = text.indexOf(text.charAt(begin), begin + 1);
    if (end < 0) {
      throw error("the closing quotation mark is missing", begin);
    }
    at = end + 1;
    return text.substring(begin + 1, end);
  }

  void require(char expected) throws ValueException {
    if (!take(expected)) {
      throw error("'" + expected + "' is missing", position());
    }
  }

  /** Reads a number without sign, with decimal point and exponent; empty if there is none at this position. */
  String number() {
    int begin = position();
    digits();
    int mantissa = at;
    if (at > begin && at < text.length() && "eE".indexOf(text.charAt(at)) >= 0) {
      at++;
      if (at < text.length() && "+-".indexOf(text.charAt(at)) >= 0) {
        at++;
      }
      int exponent = at;
      digits();
      at = at == exponent ? mantissa : at;
    }
    return text.substring(begin, at);
  }

  private void digits() {
    while (at < text.length() && (text.charAt(at) == '.' || (text.charAt(at) >= '0' && text.charAt(at) <= '9'))) {
      at++;
    }
  }

  /** Reads the name of a parameter, function or unit; empty if there is none at this position. */
  String word() {
    int begin = position();
    while (at < text.length() && isWordPart(text.charAt(at), at == begin)) {
      at++;
    }
    return text.substring(begin, at);
  }

  private static boolean isWordPart(char letter, boolean first) {
    return Character.isLetter(letter) || letter == '_' || letter == '\u00B5' || (!first && Character.isDigit(letter));
  }

  /** An error for the next character. */
  ValueException unexpected() {
    return atEnd() ? error("the expression is incomplete", at) : error("unexpected '" + text.charAt(at) + "'", at);
  }

  /** An error message that begins with its position, counted from 1. */
  ValueException error(String what, int position) {
    String place = position >= text.length() ? "at the end: " : "at character %d: ".formatted(position + 1);
    return new ValueException(place + what);
  }
}
