package dev.weir.engine.analyzer.command;

/**
 * A parsed {@code SET max_threads} statement. The setting does not affect query execution; it only
 * sets the number of processors that EXPLAIN PIPELINE prints.
 *
 * @param maxThreads 1 to 1,024
 */
public record SetCommand(int maxThreads) implements Command {
  /** The largest allowed value of {@code max_threads}. */
  public static final int MAX_THREADS_LIMIT = 1_024;

  @Override
  public String kind() {
    return "SET";
  }
}
