package io.entrain.cli.output;

import io.entrain.request.Request;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;

/** Exit codes of commands. */
public final class ExitCode {
  public static final int OK = 0;
  public static final int FAILED = 1;
  public static final int BAD_INPUT = 2;
  public static final int UNREACHABLE = 3;
  public static final int NOT_AUTHORISED = 4;
  public static final int INTERRUPTED = 130;

  public static final String OK_TEXT = "0:success";
  public static final String FAILED_TEXT = "1:failure";
  public static final String BAD_INPUT_TEXT = "2:invalid options, parameters or files";
  static final String UNREACHABLE_TEXT = "3:no node of the cluster can be reached";
  static final String NOT_AUTHORISED_TEXT = "4:the access token is missing or wrong";
  public static final String INTERRUPTED_TEXT = Request.INTERRUPTED_HELP;

  public static final String ENDED_EARLY_TEXT = Request.ENDED_EARLY_HELP;

  /** Exit codes of the JVM when a signal ends it. */
  private static final Map<String, String> OF_SIGNALS = Map.of("130", "interrupted by Ctrl-C", "143", "ended by SIGTERM");

  private ExitCode() {}

  /**
   * The exit codes in the help of a command. Commands describe what differs from others: those that ask a cluster or run a request single
   * codes, all others either all codes but those of signals, or none.
   *
   * @param asksCluster whether the command is a client of a cluster
   */
  public static Map<String, String> of(CommandSpec command, boolean asksCluster) {
    Map<String, String> described = command.usageMessage().exitCodeList();
    Map<String, String> codes = new TreeMap<>(Comparator.comparingInt(Integer::parseInt));
    codes.putAll(OF_SIGNALS);
    if (asksCluster) {
      add(codes, OK_TEXT, BAD_INPUT_TEXT, UNREACHABLE_TEXT, NOT_AUTHORISED_TEXT);
    } else if (described.isEmpty() || command.mixins().containsKey("request")) {
      add(codes, OK_TEXT, FAILED_TEXT, BAD_INPUT_TEXT);
    }
    if (command.findOption("--submit") != null) {
      add(codes, UNREACHABLE_TEXT, NOT_AUTHORISED_TEXT);
    }
    codes.putAll(described);
    return codes;
  }

  private static void add(Map<String, String> codes, String... texts) {
    for (String text : texts) {
      codes.put(text.substring(0, text.indexOf(':')), text.substring(text.indexOf(':') + 1));
    }
  }
}
