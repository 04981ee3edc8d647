package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.protocol.driver.SessionStatements;
import dev.weir.engine.protocol.postgres.copy.CopyStager;
import java.util.concurrent.Executor;
import org.apache.arrow.memory.BufferAllocator;

/**
 * The objects that all sessions of a server share.
 *
 * @param statements begins and ends the warehouse's transactions
 * @param stager stores the rows of COPY FROM STDIN
 * @param cursors runs the queries of portals that return their rows in parts
 */
public record SessionServices(
    StatementExecutor executor,
    SessionStatements statements,
    CopyStager stager,
    BufferAllocator allocator,
    Executor cursors,
    Connections connections) {

  /** The other connections of the server. */
  @FunctionalInterface
  public interface Connections {
    /** Implements {@link PgSession#cancel}. */
    boolean cancel(Caller caller, int processId, boolean terminate);
  }
}
