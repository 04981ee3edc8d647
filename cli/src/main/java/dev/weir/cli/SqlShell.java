package dev.weir.cli;

import dev.weir.cli.output.Terminal;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.SqlScript;
import java.io.BufferedReader;
import java.io.IOException;
import picocli.CommandLine;

/**
 * Reads statements from a terminal, and runs each as soon as a semicolon ends it. The session and
 * its transaction continue after an error.
 */
record SqlShell(SqlSession session, ScriptRunner runner, CommandLine command) {
  /** Runs the statements of one input. */
  @FunctionalInterface
  interface ScriptRunner {
    void run(String script) throws IOException;
  }

  /** Runs until the end of the input, and returns whether every statement succeeded. */
  boolean run(BufferedReader input) throws IOException {
    System.err.println("End each statement with a semicolon. Ctrl-D exits.");
    boolean succeeded = true;
    StringBuilder pending = new StringBuilder();
    while (true) {
      System.err.print(pending.isEmpty() ? prompt() : "   -> ");
      String line = input.readLine();
      if (line == null) {
        System.err.println();
        return execute(pending.toString()) && succeeded;
      }
      pending.append(line).append('\n');
      if (SqlScript.isComplete(pending.toString())) {
        succeeded &= execute(pending.toString());
        pending.setLength(0);
      }
    }
  }

  private String prompt() {
    return session.inTransaction() ? "weir (transaction)> " : "weir> ";
  }

  private boolean execute(String script) throws IOException {
    try {
      runner.run(script);
      return true;
    } catch (WeirException failure) {
      Terminal.endProgress();
      Terminal.printFailure(failure, script, command);
      return false;
    }
  }
}
