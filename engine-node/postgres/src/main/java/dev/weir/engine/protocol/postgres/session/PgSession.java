package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A client's session, as a {@link StatementExecutor} sees it during one of its calls. */
public interface PgSession {
  /** The name of the database whose sessions start in DuckDB's dialect. */
  String DATABASE = "weir";

  /** The PostgreSQL version that the server reports, from which clients choose their queries. */
  String SERVER_VERSION = "15.0";

  /** {@link #SERVER_VERSION} as the setting {@code server_version_num}. */
  String SERVER_VERSION_NUMBER = "150000";

  /** Returns the user, authenticated for this statement, with the session and its transaction. */
  Caller caller();

  /** Returns the name of the database to which the client connected. */
  String database();

  /** Returns the dialect of the client's statements, which SET can change. */
  SqlDialect dialect();

  /**
   * Returns the namespace of unqualified names: the one that the first entry of {@code search_path}
   * denotes in the session's dialect.
   */
  String namespace();

  ZoneId timeZone();

  /**
   * Returns the number by which the client cancels statements, as {@code pg_backend_pid()} does.
   */
  int processId();

  /** Returns the value that SHOW prints; empty for an unknown name. Names ignore case. */
  Optional<String> findSetting(String name);

  /** Returns all settings by their names as PostgreSQL spells them. */
  SortedMap<String, String> settings();

  /**
   * Changes a setting as SET does, and returns its new value.
   *
   * @param local whether the change ends with the transaction
   * @throws dev.weir.engine.protocol.postgres.wire.PgException for an unknown name or an
   *     unsupported value
   */
  String set(String name, String value, boolean local);

  /** Returns the request with which the gateway runs a statement in this session. */
  QueryRequest request(String sql, List<@Nullable Object> parameters);

  /**
   * Cancels the current statement of one of the caller's connections to this gateway.
   *
   * @param terminate whether to close that connection too
   * @return false if the caller has no connection with this process ID
   */
  boolean cancel(int otherProcessId, boolean terminate);

  /** Sends the client a warning. */
  void warn(String message);
}
