package dev.weir.engine.protocol.postgres.session;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One statement of a PostgreSQL client.
 *
 * @param sql the statement without a semicolon. A parameter whose type has no Java value in {@code
 *     QueryRequest}, such as an array, appears as {@code CAST($1 AS BIGINT[])} and has a string
 *     value
 * @param parameters the values of {@code $1}, {@code $2} and so on, of the types that {@code
 *     QueryRequest} accepts; empty unless the statement is being executed
 * @param onCancel registers the action that stops the statement. The action is called on another
 *     thread, or immediately if the statement is already cancelled, and must not block
 * @param parameterRows the file of a write that runs once for each of its rows, as in {@code
 *     QueryRequest}; null if {@code parameters} is the only row
 */
public record PgRequest(
    String sql,
    List<@Nullable Object> parameters,
    PgSession session,
    Consumer<Runnable> onCancel,
    @Nullable String parameterRows) {

  /** Creates the request for a single execution. */
  public PgRequest(
      String sql,
      List<@Nullable Object> parameters,
      PgSession session,
      Consumer<Runnable> onCancel) {
    this(sql, parameters, session, onCancel, null);
  }
}
