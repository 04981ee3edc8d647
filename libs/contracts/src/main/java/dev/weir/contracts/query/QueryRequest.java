package dev.weir.contracts.query;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One statement to run.
 *
 * @param caller who asks
 * @param sql one statement
 * @param parameters values of {@code ?} and {@code $1}, in order; types as in {@link
 *     TableFilter#values()}, and java.time.LocalDate, LocalDateTime, Instant and byte[]
 * @param filters restrictions of tables for this query only
 * @param defaultNamespace where unqualified names are looked up; null: {@code default}
 * @param origin what it is for
 * @param cluster name of the ComputeCluster; null: the default one
 * @param asOf pins every table to what it was at that time; null: now
 * @param timeoutMillis until the deadline, from submission; 0: the limit of the cluster
 * @param rowsMax the result is cut after so many rows and says so; 0: the limit of the door
 * @param useCache false: neither read nor fill the result cache
 * @param parameterRows for a change that is made for many rows of parameters, in one commit: the
 *     file that has them, as COPY names it; null: {@code parameters} are the only row. Stays in the
 *     process
 * @param writeId of all submissions with this id that change the rows of a table, at most one
 *     commits and the others return its count; null: every submission commits. Set by jobs only
 * @param timeZone session time zone of a query: it decides {@code current_date} and every
 *     conversion between TIMESTAMPTZ and a local date or time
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
    ZoneId timeZone) {

  /** A statement that runs once, in UTC. */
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
        ZoneOffset.UTC);
  }

  /** The plain case: no parameters, no filters, everything else by default. */
  public static QueryRequest of(Caller caller, String sql, Origin origin) {
    return new QueryRequest(
        caller, sql, List.of(), List.of(), null, origin, null, null, 0, 0, true);
  }

  /** The same with other values for its parameters. */
  public QueryRequest withParameters(List<@Nullable Object> replacement) {
    return new QueryRequest(
        caller,
        sql,
        replacement,
        filters,
        defaultNamespace,
        origin,
        cluster,
        asOf,
        timeoutMillis,
        rowsMax,
        useCache,
        parameterRows,
        writeId,
        timeZone);
  }

  /** The same on another cluster. */
  public QueryRequest withCluster(@Nullable String name) {
    return new QueryRequest(
        caller,
        sql,
        parameters,
        filters,
        defaultNamespace,
        origin,
        name,
        asOf,
        timeoutMillis,
        rowsMax,
        useCache,
        parameterRows,
        writeId,
        timeZone);
  }

  /** The same for each row of a file, see {@link #parameterRows}. */
  public QueryRequest withParameterRows(String file) {
    return new QueryRequest(
        caller,
        sql,
        List.of(),
        filters,
        defaultNamespace,
        origin,
        cluster,
        asOf,
        timeoutMillis,
        rowsMax,
        useCache,
        file,
        writeId,
        timeZone);
  }

  /** The same with a {@link #writeId}. */
  public QueryRequest withWriteId(@Nullable String id) {
    return new QueryRequest(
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
        parameterRows,
        id,
        timeZone);
  }

  /** The same with {@code filters} instead of its own. */
  public QueryRequest withFilters(List<TableFilter> replacement) {
    return new QueryRequest(
        caller,
        sql,
        parameters,
        replacement,
        defaultNamespace,
        origin,
        cluster,
        asOf,
        timeoutMillis,
        rowsMax,
        useCache,
        parameterRows,
        writeId,
        timeZone);
  }

  /** The same in another session time zone. */
  public QueryRequest withTimeZone(ZoneId zone) {
    return new QueryRequest(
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
        parameterRows,
        writeId,
        zone.normalized());
  }

  /** The same with another {@link #rowsMax}. */
  public QueryRequest withRowsMax(long limit) {
    return new QueryRequest(
        caller,
        sql,
        parameters,
        filters,
        defaultNamespace,
        origin,
        cluster,
        asOf,
        timeoutMillis,
        limit,
        useCache,
        parameterRows,
        writeId,
        timeZone);
  }
}
