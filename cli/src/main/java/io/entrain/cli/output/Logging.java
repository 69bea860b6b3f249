package io.entrain.cli.output;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import ch.qos.logback.core.status.NopStatusListener;
import ch.qos.logback.core.util.FileSize;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Configures logging, which is off unless a command calls {@link #begin}. Logback finds this class as a service, before it looks for
 * configuration files.
 */
public final class Logging extends ContextAwareBase implements Configurator {
  private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} - %msg%n";
  private static final FileSize MAX_FILE_SIZE = FileSize.valueOf("50MB");
  private static final int OLD_FILES = 5;
  private static final FileSize MAX_COPY_SIZE = FileSize.valueOf("1MB");
  private static final String SIMULATION = "io.entrain.engine.simulation";

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
    context.getStatusManager().add(new NopStatusListener()); // otherwise Logback prepares to print its own state, which takes 10 ms
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Writes the log to a file, which is rotated at 50 MB, with five old files kept; null: to standard error. */
  public static void begin(@Nullable Path file) {
    LoggerContext context = context();
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.addAppender(started(context, file == null ? standardError() : rolling(context, file, MAX_FILE_SIZE, OLD_FILES)));
    root.setLevel(Level.INFO);
    context.getLogger("io.jhdf").setLevel(Level.ERROR);
  }

  /** Writes to standard error how many threads simulate, and why. */
  public static void showChoiceOfThreads() {
    Logger logger = context().getLogger(SIMULATION);
    logger.detachAndStopAllAppenders();
    logger.addAppender(started(context(), standardError()));
    logger.setAdditive(false);
    logger.setLevel(Level.DEBUG);
  }

  /** Undoes {@link #showChoiceOfThreads}. */
  public static void hideChoiceOfThreads() {
    Logger logger = context().getLogger(SIMULATION);
    logger.detachAndStopAllAppenders();
    logger.setAdditive(true);
    logger.setLevel(null);
  }

  /**
   * Writes warnings and errors also to a file on a file system that may be slow or not available. Nobody waits for it: messages are then
   * missing there.
   */
  public static void copyWarnings(Path file) {
    LoggerContext context = context();
    AsyncAppender copy = new AsyncAppender();
    copy.setContext(context);
    copy.setNeverBlock(true);
    copy.setDiscardingThreshold(0);
    copy.addFilter(new Important());
    copy.addAppender(started(context, rolling(context, file, MAX_COPY_SIZE, 1)));
    copy.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(copy);
    Runtime.getRuntime().addShutdownHook(new Thread(Logging::end));
  }

  /** Passes errors, and those warnings that users can do something about. Akka also warns of each connection that it tries again. */
  private static final class Important extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
      String logger = event.getLoggerName();
      Level least = logger.startsWith("io.entrain.") || logger.startsWith("akka.cluster.") ? Level.WARN : Level.ERROR;
      return event.getLevel().isGreaterOrEqual(least) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }
  }

  /** Writes messages that {@link #copyWarnings} has not written yet, for at most a second. There is no log after that. */
  public static void end() {
    context().stop();
  }

  private static LoggerContext context() {
    return (LoggerContext) LoggerFactory.getILoggerFactory();
  }

  private static OutputStreamAppender<ILoggingEvent> started(LoggerContext context, OutputStreamAppender<ILoggingEvent> appender) {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern(PATTERN);
    encoder.setCharset(StandardCharsets.UTF_8);
    encoder.start();
    appender.setContext(context);
    appender.setEncoder(encoder);
    appender.start();
    return appender;
  }

  private static OutputStreamAppender<ILoggingEvent> standardError() {
    ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
    appender.setTarget("System.err");
    return appender;
  }

  private static OutputStreamAppender<ILoggingEvent> rolling(LoggerContext context, Path file, FileSize maxSize, int oldFiles) {
    RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
    appender.setFile(file.toString());
    FixedWindowRollingPolicy names = new FixedWindowRollingPolicy();
    names.setContext(context);
    names.setParent(appender);
    names.setFileNamePattern(file + ".%i");
    names.setMaxIndex(oldFiles);
    names.start();
    SizeBasedTriggeringPolicy<ILoggingEvent> size = new SizeBasedTriggeringPolicy<>();
    size.setContext(context);
    size.setMaxFileSize(maxSize);
    size.start();
    appender.setRollingPolicy(names);
    appender.setTriggeringPolicy(size);
    return appender;
  }
}
