package dev.weir.contracts.query;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.filter.TableFilter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request to run one statement.
 *
 * @param caller the principal that runs the statement
 * @param sql a single statement
 * @param parameters values for {@code ?}, {@code $1} or {@code $name}, in order; of the types of
 *     {@link TableFilter#values()}, or LocalDate, LocalDateTime, Instant or byte[]
 * @param filters table filters that apply to this query only
 * @param defaultNamespace namespace of unqualified names; null for {@code default}
 * @param origin the source of the query
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param asOf instant to read every table at; null for the current state
 * @param timeoutMillis timeout from submission; 0 for the cluster's limit
 * @param rowsMax number of rows after which the result is cut off and marked as truncated; 0 for
 *     the server's limit
 * @param useCache false to neither read nor populate the result cache
 * @param parameterRows for a batch write in one commit, the file of parameter rows, referenced as
 *     in COPY; null if {@code parameters} is the only row. Never sent to another process
 * @param writeId idempotency key: of all writes with this ID, at most one commits and the others
 *     return its row count; null if every submission commits. Set only by jobs
 * @param timeZone the session time zone, which determines {@code current_date} and every conversion
 *     between TIMESTAMPTZ and a local date or time
 * @param onlyIfRunning true to fail with UNAVAILABLE instead of resuming a suspended cluster; a
 *     cached result is still returned
 * @param periodStarts the calendar of the models in the statement; null for the warehouse's
 * @param dialect the dialect of {@code sql}. Never sent to another process: the gateway's own
 *     protocols set it, and the gateway translates the statement to DuckDB's dialect
 * @param receivesWarnings whether the client can receive warnings. If not, a statement is refused
 *     where a missed warning would hide a wrong value
 */
public record QueryRequest(
    Caller caller,
    String sql,
    List<@Nullable Object> parameters,
    List<TableFilter> filters,
    @Nullable String defaultNamespace,
    Origin origin,
    @Nullable String cluster,
    @Nullable Instant asOf,
    long timeoutMillis,
    long rowsMax,
    boolean useCache,
    @Nullable String parameterRows,
    @Nullable String writeId,
    ZoneId timeZone,
    boolean onlyIfRunning,
    @Nullable PeriodStarts periodStarts,
    SqlDialect dialect,
    boolean receivesWarnings) {

  /** Creates a request in UTC, without a parameter file or write ID. */
  public QueryRequest(
      Caller caller,
      String sql,
      List<@Nullable Object> parameters,
      List<TableFilter> filters,
      @Nullable String defaultNamespace,
      Origin origin,
      @Nullable String cluster,
      @Nullable Instant asOf,
      long timeoutMillis,
      long rowsMax,
      boolean useCache) {
    this(
        caller,
        sql,
        parameters,
        filters,
        defaultNamespace,
        origin,
        cluster,
        asOf,
        timeoutMillis,
        rowsMax,
        useCache,
        null,
        null,
        ZoneOffset.UTC,
        false,
        null,
        SqlDialect.DUCKDB,
        true);
  }

  /** Creates a request with default settings and no parameters or filters. */
  public static QueryRequest of(Caller caller, String sql, Origin origin) {
    return new QueryRequest(
        caller, sql, List.of(), List.of(), null, origin, null, null, 0, 0, true);
  }

  public QueryRequest withParameters(List<@Nullable Object> replacement) {
    return with(copy -> copy.parameters = replacement);
  }

  public QueryRequest withCaller(Caller replacement) {
    return with(copy -> copy.caller = replacement);
  }

  public QueryRequest withSql(String replacement) {
    return with(copy -> copy.sql = replacement);
  }

  public QueryRequest withCluster(@Nullable String name) {
    return with(copy -> copy.cluster = name);
  }

  /** Returns a copy that runs once for each row of a file; see {@link #parameterRows}. */
  public QueryRequest withParameterRows(String file) {
    return with(
        copy -> {
          copy.parameters = List.of();
          copy.parameterRows = file;
        });
  }

  public QueryRequest withWriteId(@Nullable String id) {
    return with(copy -> copy.writeId = id);
  }

  /** Returns a copy whose filters are replaced, not extended. */
  public QueryRequest withFilters(List<TableFilter> replacement) {
    return with(copy -> copy.filters = replacement);
  }

  public QueryRequest withTimeZone(ZoneId zone) {
    return with(copy -> copy.timeZone = zone.normalized());
  }

  public QueryRequest withPeriodStarts(@Nullable PeriodStarts replacement) {
    return with(copy -> copy.periodStarts = replacement);
  }

  public QueryRequest withDialect(SqlDialect replacement) {
    return with(copy -> copy.dialect = replacement);
  }

  public QueryRequest withReceivesWarnings(boolean replacement) {
    return with(copy -> copy.receivesWarnings = replacement);
  }

  public QueryRequest withOrigin(Origin replacement) {
    return with(copy -> copy.origin = replacement);
  }

  public QueryRequest withRowsMax(long limit) {
    return with(copy -> copy.rowsMax = limit);
  }

  public QueryRequest withDefaultNamespace(@Nullable String namespace) {
    return with(copy -> copy.defaultNamespace = namespace);
  }

  public QueryRequest withAsOf(@Nullable Instant instant) {
    return with(copy -> copy.asOf = instant);
  }

  public QueryRequest withTimeoutMillis(long millis) {
    return with(copy -> copy.timeoutMillis = millis);
  }

  public QueryRequest withOnlyIfRunning(boolean replacement) {
    return with(copy -> copy.onlyIfRunning = replacement);
  }

  public QueryRequest withoutCache() {
    return with(copy -> copy.useCache = false);
  }

  /** Returns a copy that runs outside the caller's transaction. */
  public QueryRequest withoutTransaction() {
    return with(copy -> copy.caller = caller.withTransaction(null));
  }

  private QueryRequest with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new QueryRequest(
        copy.caller,
        copy.sql,
        copy.parameters,
        copy.filters,
        copy.defaultNamespace,
        copy.origin,
        copy.cluster,
        copy.asOf,
        copy.timeoutMillis,
        copy.rowsMax,
        copy.useCache,
        copy.parameterRows,
        copy.writeId,
        copy.timeZone,
        copy.onlyIfRunning,
        copy.periodStarts,
        copy.dialect,
        copy.receivesWarnings);
  }

  /** The components that a copy can change. */
  private final class Copy {
    Caller caller = caller();
    String sql = sql();
    List<@Nullable Object> parameters = parameters();
    List<TableFilter> filters = filters();
    @Nullable String defaultNamespace = defaultNamespace();
    Origin origin = origin();
    @Nullable String cluster = cluster();
    @Nullable Instant asOf = asOf();
    long timeoutMillis = timeoutMillis();
    long rowsMax = rowsMax();
    boolean useCache = useCache();
    @Nullable String parameterRows = parameterRows();
    @Nullable String writeId = writeId();
    ZoneId timeZone = timeZone();
    boolean onlyIfRunning = onlyIfRunning();
    @Nullable PeriodStarts periodStarts = periodStarts();
    SqlDialect dialect = dialect();
    boolean receivesWarnings = receivesWarnings();
  }
}
