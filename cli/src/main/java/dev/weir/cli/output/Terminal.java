package dev.weir.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Prints errors, warnings and a self-overwriting progress line to standard error. */
public final class Terminal {
  private static final boolean INTERACTIVE =
      System.console() != null && System.console().isTerminal();

  private Terminal() {}

  public static void printFailure(WeirException failure, CommandLine command) {
    printFailure(failure, null, command);
  }

  /**
   * Prints the error code, message and hint. If the error has a position, also prints that line of
   * the statement with a caret.
   *
   * @param command the command that failed
   */
  public static void printFailure(
      WeirException failure, @Nullable String statement, CommandLine command) {
    System.err.println(
        failure.code()
            + ": "
            + CommandSuggestions.adapt(String.valueOf(failure.getMessage()), command));
    SourcePosition at = failure.position();
    if (at != null && statement != null) {
      String[] lines = statement.split("\n", -1);
      if (at.line() >= 1 && at.line() <= lines.length) {
        String number = at.line() + " | ";
        System.err.println("  " + number + lines[at.line() - 1].replace('\t', ' '));
        System.err.println(
            " ".repeat(2 + number.length() + Math.max(0, at.column() - 1))
                + "^".repeat(Math.max(1, at.length())));
      }
    }
    if (failure.hint() != null) {
      System.err.println("  " + CommandSuggestions.adapt(failure.hint(), command));
    }
  }

  /** Prints the warnings of a {@code QueryStatus} or an {@code ExportedFile} to standard error. */
  public static void printWarnings(JsonNode status) {
    status.path("warnings").forEach(warning -> System.err.println("Warning: " + warning.asText()));
  }

  /** Replaces the progress line. Does nothing if there is no interactive terminal. */
  public static void progress(String text) {
    if (INTERACTIVE) {
      System.err.print("\r\u001b[2K" + text);
      System.err.flush();
    }
  }

  /** Removes the progress line. */
  public static void endProgress() {
    progress("");
  }

  public static boolean isInteractive() {
    return INTERACTIVE;
  }
}
