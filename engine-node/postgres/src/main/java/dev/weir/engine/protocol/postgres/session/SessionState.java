package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.ErrorReport;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The user, settings and transaction of a connection. One thread uses it at a time: the
 * connection's worker, or a portal's thread while the worker waits for its first rows. Only {@link
 * #warn} may be called later.
 */
public final class SessionState implements PgSession {
  private static final Logger LOG = LoggerFactory.getLogger(SessionState.class);
  private static final int WARNINGS_MAX = 100;

  private final String id = UUID.randomUUID().toString();
  private final Queue<ErrorReport> warnings = new ArrayBlockingQueue<>(WARNINGS_MAX);
  private final SessionServices services;
  private final Supplier<Caller> authentication;
  private final int processId;
  private final String database;
  private final Settings settings;
  private final Transaction transaction;
  private Caller user;
  private boolean authenticated;
  private boolean temporaryTables;
  private String submitted = "";
  private @Nullable PgException recorded;

  /**
   * Creates a session.
   *
   * @param user the result of {@code authentication} at sign-in
   * @param authentication checks the client's token again
   * @param startup the settings in the client's start-up message
   * @throws PgException if a setting is unknown or has an unsupported value
   */
  public SessionState(
      SessionServices services,
      Caller user,
      Supplier<Caller> authentication,
      int processId,
      String database,
      Map<String, String> startup) {
    this.services = services;
    this.user = user;
    this.authentication = authentication;
    this.processId = processId;
    this.database = database;
    this.settings = new Settings(user, startup);
    this.transaction = new Transaction(services.statements(), settings);
    warnOfUnsearchedNamespaces();
  }

  @Override
  public Caller caller() {
    if (!authenticated) {
      user = authentication.get();
      authenticated = true;
    }
    return lastCaller();
  }

  /** Returns the caller without checking the token, which suffices for a rollback. */
  Caller lastCaller() {
    return user.withSession(id)
        .withTransaction(transaction.id())
        .withTransactionStart(transaction.start());
  }

  /** Makes the next statement check the token, so that revocations apply to open connections. */
  void expireAuthentication() {
    authenticated = false;
  }

  @Override
  public String database() {
    return database;
  }

  @Override
  public SqlDialect dialect() {
    return SqlDialect.find(settings.get(SqlDialect.SETTING)).orElseThrow();
  }

  @Override
  public String namespace() {
    List<String> path = SettingValues.namespaces(settings.get(Setting.SEARCH_PATH));
    // The initial search_path of this database must stay valid when its dialect is changed.
    SqlDialect names =
        database.equals(SqlDialect.POSTGRES_DATABASE) ? SqlDialect.POSTGRESQL : dialect();
    return path.isEmpty() ? "default" : names.namespaceOf(path.getFirst());
  }

  @Override
  public ZoneId timeZone() {
    return SettingValues.zone(settings.get(Setting.TIME_ZONE));
  }

  @Override
  public int processId() {
    return processId;
  }

  @Override
  public Optional<String> findSetting(String name) {
    return settings.find(name);
  }

  @Override
  public SortedMap<String, String> settings() {
    return settings.all();
  }

  @Override
  public String set(String name, String value, boolean local) {
    settings.set(name, value, local);
    if (Setting.key(name).equals(Setting.SEARCH_PATH)) {
      warnOfUnsearchedNamespaces();
    }
    return settings.get(name);
  }

  private void warnOfUnsearchedNamespaces() {
    if (SettingValues.namespaces(settings.get(Setting.SEARCH_PATH)).size() > 1) {
      warn("Weir searches only the first namespace of search_path, which is " + namespace());
    }
  }

  @Override
  public QueryRequest request(String sql, List<@Nullable Object> parameters) {
    String cluster = settings.get(Setting.CLUSTER);
    return new QueryRequest(
        caller(),
        sql,
        parameters,
        List.of(),
        namespace(),
        Origin.POSTGRES,
        cluster.isEmpty() ? null : cluster,
        null,
        SettingValues.millis(settings.get(Setting.STATEMENT_TIMEOUT)),
        0,
        true,
        null,
        null,
        timeZone(),
        false,
        null,
        dialect(),
        /* receivesWarnings= */ true);
  }

  @Override
  public boolean cancel(int otherProcessId, boolean terminate) {
    return services.connections().cancel(caller(), otherProcessId, terminate);
  }

  @Override
  public void warn(String message) {
    warn(SqlState.WARNING, message);
  }

  void warn(SqlState state, String message) {
    boolean unused = warnings.offer(new ErrorReport(state, message, null, null, 0));
  }

  /** Appends the warnings that the client has not received yet. */
  void writeWarnings(MessageBuffer out) {
    for (ErrorReport warning = warnings.poll(); warning != null; warning = warnings.poll()) {
      if (!settings.get(Setting.MESSAGES).equals("error")) {
        warning.writeWarning(out);
      }
    }
  }

  SessionServices services() {
    return services;
  }

  Settings parameters() {
    return settings;
  }

  Transaction transaction() {
    return transaction;
  }

  /** Returns the statement that the gateway saw last, to which the position of an error refers. */
  String submitted() {
    return submitted;
  }

  void submitted(String sql) {
    submitted = sql;
  }

  /** Notes that the query history has a failure. Returns false if that was already noted. */
  boolean markRecorded(PgException failure) {
    boolean first = !failure.equals(recorded);
    recorded = failure;
    return first;
  }

  /** Returns a decoder for the current time zone and dialect. */
  ValueDecoder decoder() {
    return new ValueDecoder(timeZone(), dialect());
  }

  void mayHaveTemporaryTables() {
    temporaryTables = true;
  }

  void discardTemporaryTables() {
    if (temporaryTables) {
      services.statements().discardTemporaryTables(lastCaller().withTransaction(null));
      temporaryTables = false;
    }
  }

  /** Rolls back the transaction and drops the temporary tables. */
  void close() {
    try {
      transaction.abandon(lastCaller());
      discardTemporaryTables();
    } catch (WeirException failure) {
      LOG.warn("cannot release a PostgreSQL session before its idle timeout", failure);
    }
  }
}
