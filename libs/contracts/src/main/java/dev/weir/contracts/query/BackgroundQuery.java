package dev.weir.contracts.query;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A query that goes on without whoever submitted it, as its job keeps it.
 *
 * @param sql one statement
 * @param parameters as JSON has them, see {@link #values}
 * @param namespace where unqualified names are looked up; null: {@code default}
 * @param cluster name of the ComputeCluster; null: the default one
 * @param asOf ISO 8601 instant that every table is pinned to; null: now
 * @param timeoutMillis until its deadline; 0: the limit of such queries
 * @param rowsMax the result is cut after so many rows; 0: the limit of the door
 * @param cache whether the result cache is used
 * @param cell of the notebook that it is run for, which keeps its first rows; null: none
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
    @Nullable Cell cell) {

  /** The kind of its job. */
  public static final String JOB_KIND = "query";

  /** What a job has to know of a request. */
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
        null);
  }

  /**
   * A cell of a notebook as it is run.
   *
   * @param notebook its slug
   * @param name of the cell
   * @param sql as the notebook has it
   * @param reads statements of the cells that it reads, by their names
   * @param values of the parameters that it uses, by their names
   */
  public record Cell(
      String notebook,
      String name,
      String sql,
      Map<String, String> reads,
      Map<String, @Nullable String> values) {}

  /** The same for a cell, with all rows: a notebook shows only the first. */
  public BackgroundQuery withCell(Cell replacement) {
    return new BackgroundQuery(
        sql, parameters, namespace, cluster, asOf, timeoutMillis, 0, cache, replacement);
  }

  /** The parameters as {@link QueryRequest} has them. */
  public List<@Nullable Object> values() {
    List<@Nullable Object> values = new ArrayList<>();
    parameters.forEach(packed -> values.add(unpack(packed)));
    return values;
  }

  /** What JSON has no type for becomes an object: {@code {"date": "2001-02-03"}}. */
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
      // JSON has no sizes of numbers: one beyond a long was a decimal.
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
      default -> throw new IllegalArgumentException("no value of a query: " + only.getKey());
    };
  }
}
