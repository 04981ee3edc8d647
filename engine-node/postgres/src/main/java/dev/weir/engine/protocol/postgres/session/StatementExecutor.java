package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.result.BatchSink;
import java.io.IOException;

/**
 * Describes and runs the statements of PostgreSQL clients. The innermost executor calls the
 * gateway. Others wrap it, and answer a statement themselves or pass it on, possibly rewritten.
 *
 * <p>The session handles transaction control, its own settings and the data of COPY, so those
 * statements never reach an executor. Failures are a {@code WeirException} or a {@code
 * PgException}. One executor serves all sessions and must be thread-safe.
 */
public interface StatementExecutor {

  /**
   * Returns the statement's properties. Called first for every statement, so it should only parse.
   */
  Descriptor descriptor(PgRequest request);

  /** Describes a statement whose parameter values are not known yet. */
  PgDescription describe(PgRequest request);

  /**
   * Runs a statement on the calling thread. A statement that returns no rows reports the number of
   * changed rows, if any, in a first integer column named {@code count}.
   *
   * @throws IOException if the sink fails
   */
  void execute(PgRequest request, BatchSink sink) throws IOException;
}
