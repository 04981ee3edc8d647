package dev.weir.web.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.sql.SqlText;
import dev.weir.web.api.catalog.ColumnProfileResponse;
import dev.weir.web.rows.NamedRows;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Computes the distribution of a column's values. The queries run as the caller, so row filters and
 * column masks apply, and the result cache serves repeated requests. Thread-safe.
 */
public final class ColumnProfiler {
  /** Grouping more rows by value would take seconds and gigabytes, so they are sampled. */
  public static final long EXACT_ROWS_MAX = 5_000_000;

  private static final int SAMPLE_FRACTION = 5;
  private static final int TOP_VALUES = 10;
  private static final int VALUE_CHARS_MAX = 200;

  /** Exceeded only if outliers were written between the two queries. */
  private static final int BINS_MAX = 100;

  private static final int RESULT_ROWS_MAX = 1_000;
  private static final Pattern UNORDERED_TYPE =
      Pattern.compile("(?s)(STRUCT|MAP|UNION|BLOB|VARIANT|GEOMETRY).*|.*]");

  private final CatalogService catalog;
  private final QueryGateway gateway;
  private final long exactRowsMax;

  /** The column of a table, both as SQL, and the user who reads it. */
  private record Subject(Caller caller, String table, String column) {}

  private record Distribution(
      long distinct,
      long values,
      List<ColumnProfileResponse.FrequentValue> top,
      List<ColumnProfileResponse.ValueBin> histogram) {}

  /** Creates a profiler that samples tables with more than {@code exactRowsMax} rows. */
  public ColumnProfiler(CatalogService catalog, QueryGateway gateway, long exactRowsMax) {
    this.catalog = catalog;
    this.gateway = gateway;
    this.exactRowsMax = exactRowsMax;
  }

  /**
   * Profiles a column of a table or view.
   *
   * @throws WeirException TABLE_NOT_FOUND, COLUMN_NOT_FOUND, or the failure of a query
   */
  public ColumnProfileResponse profile(
      Caller caller, String namespace, String table, String column) {
    CatalogService.Loaded loaded = catalog.load(caller, namespace, table);
    String name = loaded.metadata().findColumn(column).name();
    Subject subject =
        new Subject(
            caller,
            SqlText.table(loaded.relation().namespace(), loaded.relation().name()),
            SqlText.name(name));
    String type =
        gateway.describe(request(subject, "SELECT v FROM source")).columns().getFirst().type();
    boolean ordered = !UNORDERED_TYPE.matcher(type).matches();
    Optional<HistogramScale.Axis> axis = HistogramScale.Axis.of(type);
    JsonNode summary = summarize(subject, ordered, axis);
    long rows = summary.path("all_rows").asLong();
    long values = summary.path("all_values").asLong();
    boolean sampled = ordered && rows > exactRowsMax;
    Distribution found =
        ordered
            ? distribute(subject, sampled ? sample(rows) : "", axis, summary)
            : new Distribution(0, 0, List.of(), List.of());
    long distinct =
        sampled
            ? Math.max(found.distinct(), Math.min(values, summary.path("estimate").asLong()))
            : found.distinct();
    return new ColumnProfileResponse(
        name,
        type,
        rows,
        rows - values,
        ordered ? distinct : null,
        summary.path("smallest").textValue(),
        summary.path("largest").textValue(),
        sampled,
        found.values(),
        found.top(),
        found.histogram());
  }

  private JsonNode summarize(Subject subject, boolean ordered, Optional<HistogramScale.Axis> axis) {
    StringBuilder select = new StringBuilder("SELECT count(*) AS all_rows, count(v) AS all_values");
    if (ordered) {
      select.append(
          ", approx_count_distinct(v) AS estimate, %s AS smallest, %s AS largest"
              .formatted(text("min(v)"), text("max(v)")));
    }
    axis.ifPresent(
        found ->
            select.append(", min(%1$s) AS low, max(%1$s) AS high".formatted(found.position("v"))));
    return run(subject, select + " FROM source").getFirst();
  }

  private String sample(long rows) {
    double percent = 100.0 * exactRowsMax / SAMPLE_FRACTION / rows;
    return " USING SAMPLE %s PERCENT (bernoulli, 1)"
        .formatted(BigDecimal.valueOf(percent).toPlainString());
  }

  private Distribution distribute(
      Subject subject, String sample, Optional<HistogramScale.Axis> axis, JsonNode summary) {
    Optional<HistogramScale> scale =
        axis.flatMap(
            found ->
                HistogramScale.of(
                    found, summary.path("low").asDouble(), summary.path("high").asDouble()));
    String bins =
        scale
            .map(found -> found.index(axis.orElseThrow(), "v"))
            .map("UNION ALL SELECT 'bin', NULL, %s, sum(n) FROM counts GROUP BY 3"::formatted)
            .orElse("");
    String sql =
        """
        , counts AS MATERIALIZED (
          SELECT v, count(*) AS n FROM (SELECT v FROM source%s) WHERE v IS NOT NULL GROUP BY v)
        SELECT 'all' AS part, NULL::VARCHAR AS label, count(*) AS place, sum(n) AS total FROM counts
        UNION ALL SELECT 'top', %s, row_number() OVER (ORDER BY n DESC, v), n
          FROM (SELECT v, n FROM counts ORDER BY n DESC, v LIMIT %s)
        %s ORDER BY 1, 3"""
            .formatted(sample, text("v"), TOP_VALUES, bins);
    List<JsonNode> rows = run(subject, sql);
    List<ColumnProfileResponse.FrequentValue> top = new ArrayList<>();
    NavigableMap<Long, Long> counts = new TreeMap<>();
    for (JsonNode row : rows) {
      long count = row.path("total").asLong();
      String part = row.path("part").asText();
      if (part.equals("top")) {
        top.add(new ColumnProfileResponse.FrequentValue(row.path("label").asText(), count));
      } else if (part.equals("bin") && row.hasNonNull("place")) {
        counts.put(row.path("place").asLong(), count);
      }
    }
    return new Distribution(
        rows.getFirst().path("place").asLong(),
        rows.getFirst().path("total").asLong(),
        top,
        scale.map(found -> histogram(found, counts)).orElse(List.of()));
  }

  private static List<ColumnProfileResponse.ValueBin> histogram(
      HistogramScale scale, NavigableMap<Long, Long> counts) {
    if (counts.isEmpty() || counts.lastKey() - counts.firstKey() >= BINS_MAX) {
      return List.of();
    }
    return LongStream.rangeClosed(counts.firstKey(), counts.lastKey())
        .mapToObj(
            i ->
                new ColumnProfileResponse.ValueBin(
                    scale.lowerBound(i), scale.lowerBound(i + 1), counts.getOrDefault(i, 0L)))
        .toList();
  }

  /** Returns SQL for a value as a string of limited length. */
  private static String text(String value) {
    return "CASE WHEN length(%1$s::VARCHAR) > %2$s THEN left(%1$s::VARCHAR, %2$s) || '…' ELSE %1$s::VARCHAR END"
        .formatted(value, VALUE_CHARS_MAX);
  }

  private List<JsonNode> run(Subject subject, String select) {
    return NamedRows.read(gateway.runForJson(request(subject, select)), RESULT_ROWS_MAX);
  }

  /** Builds a query in which the column is {@code source.v}. */
  private static QueryRequest request(Subject subject, String select) {
    return QueryRequest.of(
        subject.caller(),
        "WITH source AS (SELECT %s AS v FROM %s)\n%s"
            .formatted(subject.column(), subject.table(), select),
        Origin.of(Origin.Kind.REST));
  }
}
