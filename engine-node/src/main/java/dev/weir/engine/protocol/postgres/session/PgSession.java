package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.query.Caller;
import java.time.ZoneId;
import java.util.Optional;
import java.util.SortedMap;

/** A client's session, as a {@link StatementExecutor} sees it during one of its calls. */
public interface PgSession {
  /** The name of the only database. */
  String DATABASE = "weir";

  /** The PostgreSQL version that the server reports, from which clients choose their queries. */
  String SERVER_VERSION = "16.0";

  /** {@link #SERVER_VERSION} as the setting {@code server_version_num}. */
  String SERVER_VERSION_NUMBER = "160000";

  /** Returns the user, authenticated for this statement, with the session and its transaction. */
  Caller caller();

  /** Returns the namespace of unqualified names: the first entry of {@code search_path}. */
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

  /** Sends the client a warning. */
  void warn(String message);
}
