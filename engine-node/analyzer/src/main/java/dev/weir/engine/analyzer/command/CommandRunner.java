package dev.weir.engine.analyzer.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.session.Sequences;
import dev.weir.sql.StatementPart;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Parses and runs every statement that is not a query. Thread-safe.
 *
 * <p>The gateway calls {@link #parse} first and treats any statement that is not a command as a
 * query for DuckDB.
 */
public interface CommandRunner {

  /**
   * Parses {@code sql} as a command. Returns empty for a query (SELECT, VALUES, FROM, WITH …
   * SELECT) or EXPLAIN.
   *
   * @param parts receives the parts that depend on the dialect, in order
   * @throws dev.weir.contracts.error.WeirException SYNTAX_ERROR with its position;
   *     STATEMENT_NOT_SUPPORTED for SET, ATTACH, INSTALL, LOAD, PRAGMA and other statements that
   *     sessions may not run
   */
  Optional<Command> parse(String sql, Consumer<StatementPart> parts);

  /**
   * Returns the SQL types of the command's parameters, in order, without running the command.
   *
   * @throws dev.weir.contracts.error.WeirException resolution errors such as TABLE_NOT_FOUND, but
   *     only if the statement has parameters
   */
  List<String> parameterTypes(Command command, QueryContext context);

  /** Returns the command's result columns, without running the command. */
  default List<ResultColumn> resultColumns(Command command, QueryContext context) {
    return command.descriptor().result().columns();
  }

  /**
   * Returns whether the command can run for a batch of parameter rows in a single commit, with the
   * same effect as running it once per row.
   */
  boolean supportsBatch(Command command);

  /**
   * Resolves the table of an INSERT without running it; empty if this runner cannot.
   *
   * @throws dev.weir.contracts.error.WeirException if every execution would fail
   */
  default Optional<InsertTarget> findInsertTarget(DataCommand.Insert insert, QueryContext context) {
    return Optional.empty();
  }

  /** Lists the columns of a table that a command writes; none if the caller sees no such table. */
  default List<ResultColumn> listColumns(TableIdentifier table, QueryContext context) {
    return List.of();
  }

  /**
   * Applies the streamed rows that a statement must follow. Call it before the statement is
   * admitted, because applying them needs a slot too.
   *
   * @throws dev.weir.contracts.error.WeirException UNAVAILABLE or DEADLINE_EXCEEDED if the
   *     statement must not run
   */
  void applyBacklogs(Descriptor statement, QueryContext context, Consumer<Warning> warnings)
      throws InterruptedException;

  /**
   * Runs the command atomically: it either commits or has no effect.
   *
   * @param context identifies the caller, who must have the required privileges
   * @param progress notified as rows are written; may be called from any thread
   * @throws InterruptedException if the command was cancelled; nothing was committed
   */
  CommandResult run(WarehouseCommand command, QueryContext context, Progress progress)
      throws InterruptedException;

  /**
   * Updates the catalog if the columns of any external table in {@code resolution} differ from
   * those in its database.
   *
   * @return whether any columns changed, in which case the statement must be resolved again
   */
  default boolean refreshColumns(Resolution resolution, QueryContext context) {
    return false;
  }

  /**
   * Marks the caller's transaction and temporary tables as in use until the activity is closed.
   *
   * @throws dev.weir.contracts.error.WeirException TRANSACTION_NOT_FOUND
   */
  default Activity enter(Caller caller) {
    return () -> {};
  }

  /** Returns the sequences for a query. A command opens its own. */
  default Sequences openSequences(QueryContext context) {
    throw SequenceCalls.refusedIn("this warehouse");
  }

  /** The time during which a statement counts as activity of its transaction and session. */
  interface Activity extends AutoCloseable {
    @Override
    void close();
  }

  /** Receives progress reports from a running command. */
  interface Progress {
    /**
     * Reports the command's progress.
     *
     * @param rows rows processed so far
     * @param bytes bytes processed so far
     * @param percent 0 to 100, or -1 if unknown
     */
    void report(long rows, long bytes, double percent);

    /**
     * Reports lineage before a table is written or a view is created.
     *
     * @param target lineage of the table or view being written
     * @param views lineage of the views that the command reads
     */
    default void reportLineage(Derivation target, List<Derivation> views) {}

    /**
     * Reports that the command changed nothing because the same definition is already stored. Such
     * a command is left out of the audit log.
     */
    default void unchanged() {}

    /** Returns the record of the statement's lineage and audit log entry. */
    default StatementUsage usage() {
      return new StatementUsage();
    }

    /**
     * Adds a warning to the statement's status. The warning is shown only if the statement
     * succeeds.
     */
    default void warn(Warning warning) {}

    /**
     * Reports the result of RETURNING, as an Arrow IPC stream. The last report counts if the
     * command succeeds.
     */
    default void returned(byte[] rows) {}

    /** Reports that a write has begun to wait for a slot. A retry waits again. */
    default void queued() {}

    /** Reports that a write has found no slot, with the current reason. Must not block. */
    default void waiting(Supplier<QueueWait> reason) {}

    /** Reports that a write has received its slot. */
    default void admitted() {}
  }
}
