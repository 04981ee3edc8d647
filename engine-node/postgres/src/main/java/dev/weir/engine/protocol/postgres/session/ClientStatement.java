package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.protocol.postgres.copy.CopyCommand;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A client's statement, classified by the code that runs it. */
sealed interface ClientStatement {

  /** A query without a statement. */
  record Empty() implements ClientStatement {}

  /** A statement for the {@link StatementExecutor}. */
  record Sql(Descriptor descriptor) implements ClientStatement {}

  /** COPY FROM STDIN or COPY TO STDOUT. */
  record Copy(CopyCommand command) implements ClientStatement {}

  /** SHOW of a setting, or of all settings if {@code name} is null. */
  record Show(@Nullable String name) implements ClientStatement {}

  /**
   * DECLARE of a cursor.
   *
   * @param hold whether the cursor outlives a transaction that commits
   */
  record Declare(String name, boolean binary, boolean hold, String query)
      implements ClientStatement {}

  /**
   * FETCH or MOVE.
   *
   * @param count negative for a backward direction; {@link #ALL} or its negation for all rows
   */
  record Fetch(String cursor, Direction direction, long count, boolean move)
      implements ClientStatement {
    static final long ALL = Long.MAX_VALUE;

    /** The meaning of the count: so many rows, the row at that position, or so many rows ahead. */
    enum Direction {
      FORWARD,
      ABSOLUTE,
      RELATIVE
    }
  }

  /** PREPARE, with the OIDs of the first parameters. */
  record Prepare(String name, List<Integer> parameterOids, String sql) implements ClientStatement {}

  /** EXECUTE of a prepared statement, with an expression for each parameter. */
  record Execute(String name, List<String> arguments) implements ClientStatement {}

  /** A statement that changes the state of the session and returns no rows. */
  sealed interface Control extends ClientStatement {}

  /** BEGIN, with its modes as settings. */
  record Begin(Map<String, String> modes) implements Control {}

  /** COMMIT or ROLLBACK. */
  record End(boolean commit) implements Control {}

  record Savepoint(String name) implements Control {}

  record Release(String name) implements Control {}

  record RollbackTo(String name) implements Control {}

  /** SET of one setting, or of the modes of a transaction. */
  record Assign(Map<String, String> values, boolean local) implements Control {}

  /** RESET, or SET to DEFAULT, of a setting, or of all settings if {@code name} is null. */
  record Reset(@Nullable String name, boolean local, String tag) implements Control {}

  /** DEALLOCATE of a prepared statement, or of all of them if {@code name} is null. */
  record Deallocate(@Nullable String name) implements Control {}

  /** CLOSE of one cursor. */
  record Close(String cursor) implements Control {}

  /** The statements with which connection pools clean a session. */
  enum Cleanup implements Control {
    DISCARD_ALL,
    CLOSE_ALL,
    UNLISTEN
  }

  default boolean returnsRows() {
    return this instanceof Show
        || (this instanceof Fetch fetch && !fetch.move)
        || (this instanceof Sql sql && sql.descriptor.result().returnsRows());
  }

  /** Returns whether the statement is allowed in an aborted transaction. */
  default boolean endsFailure() {
    return this instanceof End || this instanceof RollbackTo || this instanceof Empty;
  }
}
