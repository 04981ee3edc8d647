package dev.weir.engine.analyzer.command;

import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import java.util.List;
import java.util.Optional;

/**
 * Parses and runs every statement that is not a query. Thread-safe.
 *
 * <p>The gateway asks {@link #parse} first; what it does not know is a query for the SQL engine.
 */
public interface CommandRunner {

  /**
   * The command that {@code sql} is, or empty when it is a query (SELECT, VALUES, FROM, WITH …
   * SELECT) or EXPLAIN.
   *
   * @throws dev.weir.contracts.error.WeirException SYNTAX_ERROR with its place,
   *     STATEMENT_NOT_SUPPORTED for SET, ATTACH, INSTALL, LOAD, PRAGMA and everything else that is
   *     not open to sessions
   */
  Optional<Command> parse(String sql);

  /**
   * SQL types of the statement's parameters, in order, without running it.
   *
   * @throws dev.weir.contracts.error.WeirException TABLE_NOT_FOUND and so on, for a statement with
   *     parameters alone
   */
  List<String> parameterTypes(Command command, QueryContext context);

  /**
   * Whether it can be run for many rows of parameters in one commit, with the same effect as for
   * one after the other.
   */
  boolean takesRows(Command command);

  /**
   * Runs it to its end: committed, or without any effect.
   *
   * @param context whose caller must have the right for it
   * @param progress told of rows as they are written; called from any thread
   * @throws InterruptedException when it was cancelled; nothing was committed
   */
  CommandResult run(Command command, QueryContext context, Progress progress)
      throws InterruptedException;

  /**
   * Updates the catalog where the columns of the external tables in {@code resolution} differ from
   * those in their databases.
   *
   * @return whether any did, so that the statement has to be resolved again
   */
  default boolean refreshColumns(Resolution resolution, QueryContext context) {
    return false;
  }

  /** Told how far a command has come. */
  interface Progress {
    /**
     * @param rows rows so far
     * @param bytes bytes so far
     * @param percent 0 to 100, or -1 when unknown
     */
    void report(long rows, long bytes, double percent);

    /**
     * Told before a table is written or a view is made.
     *
     * @param made what it is made of
     * @param views what the views are made of that the command reads
     */
    default void makes(Derivation made, List<Derivation> views) {}

    /** Reports that the command only repeats a stored definition, so that it is not audited. */
    default void unchanged() {}

    /** Adds a warning to the status of the statement, which is shown if the statement succeeds. */
    default void warn(String warning) {}
  }
}
