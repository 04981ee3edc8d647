package dev.weir.contracts.job;

import dev.weir.contracts.query.QueryRequest;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a job that runs a query in the background, independently of the client that
 * submitted it.
 *
 * @param sql a single statement
 * @param parameters parameter values in their JSON encoding; see {@link #values}
 * @param namespace namespace of unqualified names; null for {@code default}
 * @param cluster name of the ComputeCluster; null for the default cluster
 * @param asOf ISO 8601 instant to read every table at; null for the current state
 * @param timeoutMillis query timeout; 0 for the limit of background queries
 * @param rowsMax number of rows after which the result is truncated; 0 for the server's limit
 * @param cache whether the result cache is used
 * @param cell the notebook cell that stores the first rows of the result; null if there is none
 * @param timeZone the session time zone; null for UTC
 */
public record BackgroundQuery(
    String sql,
    List<@Nullable Object> parameters,
    @Nullable String namespace,
    @Nullable String cluster,
    @Nullable String asOf,
    long timeoutMillis,
    long rowsMax,
    boolean cache,
    @Nullable Cell cell,
    @Nullable String timeZone) {

  /** The job kind of background queries. */
  public static final String JOB_KIND = "query";

  /** Creates the job payload for a request. */
  public static BackgroundQuery of(QueryRequest request) {
    List<@Nullable Object> packed = new ArrayList<>();
    request.parameters().forEach(value -> packed.add(pack(value)));
    return new BackgroundQuery(
        request.sql(),
        packed,
        request.defaultNamespace(),
        request.cluster(),
        request.asOf() == null ? null : request.asOf().toString(),
        request.timeoutMillis(),
        request.rowsMax(),
        request.useCache(),
        null,
        request.timeZone().equals(ZoneOffset.UTC) ? null : request.timeZone().getId());
  }

  /** Returns the session time zone. */
  public ZoneId zone() {
    return timeZone == null ? ZoneOffset.UTC : ZoneId.of(timeZone);
  }

  /**
   * The notebook cell that a query runs for.
   *
   * @param notebook slug of the notebook
   * @param notebookId ID of the notebook; null in the jobs of earlier releases
   * @param name name of the cell
   * @param sql the cell's SQL as stored in the notebook, or the definition of a chart
   * @param reads SQL of the cells that this cell references, by cell name
   * @param values values of the parameters that the cell uses, by name
   * @param rowsMax number of rows to store with the notebook; null in the jobs of earlier releases
   */
  public record Cell(
      String notebook,
      @Nullable String notebookId,
      String name,
      String sql,
      Map<String, String> reads,
      Map<String, @Nullable String> values,
      @Nullable Integer rowsMax) {}

  /**
   * Returns a copy that runs for a notebook cell. The copy has no row limit, although the notebook
   * displays only the first rows.
   */
  public BackgroundQuery withCell(Cell replacement) {
    return new BackgroundQuery(
        sql, parameters, namespace, cluster, asOf, timeoutMillis, 0, cache, replacement, timeZone);
  }

  /** Returns the parameters decoded to the Java types of {@link QueryRequest}. */
  public List<@Nullable Object> values() {
    List<@Nullable Object> values = new ArrayList<>();
    parameters.forEach(packed -> values.add(unpack(packed)));
    return values;
  }

  /**
   * Encodes a value that JSON has no type for as an object, such as {@code {"date": "2001-02-03"}}.
   */
  private static @Nullable Object pack(@Nullable Object value) {
    return switch (value) {
      case BigDecimal decimal -> Map.of("decimal", decimal.toString());
      case LocalDate date -> Map.of("date", date.toString());
      case LocalDateTime time -> Map.of("time", time.toString());
      case Instant instant -> Map.of("instant", instant.toString());
      case null, default -> value;
    };
  }

  private static @Nullable Object unpack(@Nullable Object packed) {
    if (packed instanceof BigInteger large) {
      // JSON does not distinguish integers from decimals. An integer too large for a long must have
      // been a BigDecimal before it was encoded.
      return new BigDecimal(large);
    }
    if (!(packed instanceof Map<?, ?> typed)) {
      return packed;
    }
    Map.Entry<?, ?> only = typed.entrySet().iterator().next();
    String text = String.valueOf(only.getValue());
    return switch (String.valueOf(only.getKey())) {
      case "decimal" -> new BigDecimal(text);
      case "date" -> LocalDate.parse(text);
      case "time" -> LocalDateTime.parse(text);
      case "instant" -> Instant.parse(text);
      default ->
          throw new IllegalArgumentException("unknown query parameter type: " + only.getKey());
    };
  }
}
