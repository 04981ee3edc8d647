package dev.weir.server.app;

import io.quarkus.bootstrap.logging.InitialConfigurator;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.logmanager.handlers.ConsoleHandler;

/** Configures the log of a process that does not start Quarkus, in the same format. */
final class ConsoleLogging {
  private static final String FORMAT = "%d{yyyy-MM-dd HH:mm:ss,SSS} %-5p [%c{2.}] %s%e%n";

  /** Referenced here, because an unreferenced logger may be collected and lose its level. */
  private static final List<Logger> LIBRARIES =
      List.of(Logger.getLogger("org"), Logger.getLogger("io"));

  /** Disabled for the reasons that {@code application.properties} gives. */
  private static final List<Logger> DISABLED =
      List.of(Logger.getLogger("org.mariadb.jdbc"), Logger.getLogger("org.apache.kafka"));

  private ConsoleLogging() {}

  static boolean isStarted() {
    return InitialConfigurator.DELAYED_HANDLER.isActivated();
  }

  /** Starts writing the log. Until then, Quarkus buffers all records. */
  static void start() {
    String level = System.getenv("QUARKUS_LOG_LEVEL");
    boolean verbose = "DEBUG".equalsIgnoreCase(level) || "TRACE".equalsIgnoreCase(level);
    Logger.getLogger("").setLevel(verbose ? Level.FINE : Level.INFO);
    LIBRARIES.forEach(logger -> logger.setLevel(verbose ? Level.FINE : Level.WARNING));
    DISABLED.forEach(logger -> logger.setLevel(Level.OFF));
    InitialConfigurator.DELAYED_HANDLER.setHandlers(
        new Handler[] {new ConsoleHandler(new PatternFormatter(FORMAT))});
  }
}
