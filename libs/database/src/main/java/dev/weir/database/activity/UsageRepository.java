package dev.weir.database.activity;

import dev.weir.contracts.caller.Ids;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds up the usage totals that the {@link QueryHistory} has written. Thread-safe. */
public final class UsageRepository {
  /** How long usage totals are retained: as long as audit log entries. */
  public static final int RETENTION_DAYS = 400;

  /** The {@link Dimension#ORIGIN_NAME} of usage that an earlier release recorded without it. */
  public static final String UNNAMED = "";

  private static final String SUMS =
      String.join(", ", UsageTotals.COUNTERS.stream().map(name -> "SUM(" + name + ")").toList());

  private final MetadataDatabase database;

  /** A column to group by. */
  public enum Dimension {
    DAY("used_day"),
    USER("principal"),
    CLUSTER("cluster_name"),
    ORIGIN("origin"),
    ORIGIN_NAME("origin_name");

    private final String column;

    Dimension(String column) {
      this.column = column;
    }
  }

  /**
   * Two groupings of the same usage.
   *
   * @param groups the sums by the values of a dimension; days are in ISO 8601
   */
  public record Breakdown(Map<String, UsageSums> groups, Map<String, UsageSums> days) {
    public UsageSums total() {
      return sum(days);
    }
  }

  public UsageRepository(MetadataDatabase database) {
    this.database = database;
  }

  public UsageSums sum(UsageFilter filter) {
    return sum(list(filter, List.of(Dimension.ORIGIN)).get(Dimension.ORIGIN));
  }

  /** Returns the usage by a dimension and by day. Both add up to the same total. */
  public Breakdown breakDown(UsageFilter filter, Dimension dimension) {
    Map<Dimension, Map<String, UsageSums>> found =
        list(filter, Stream.of(dimension, Dimension.DAY).distinct().toList());
    Breakdown breakdown = new Breakdown(found.get(dimension), found.get(Dimension.DAY));
    UsageSums unnamed = breakdown.total().minus(sum(breakdown.groups()));
    if (unnamed.queries() > 0) {
      breakdown.groups().put(UNNAMED, unnamed);
    }
    return breakdown;
  }

  private static UsageSums sum(Map<String, UsageSums> groups) {
    return groups.values().stream().reduce(UsageSums.ZERO, UsageSums::plus);
  }

  /** Reads all groupings with one statement, so that a concurrent write affects all or none. */
  private Map<Dimension, Map<String, UsageSums>> list(
      UsageFilter filter, List<Dimension> dimensions) {
    List<Object> values = new ArrayList<>();
    List<String> selects = new ArrayList<>();
    Map<Dimension, Map<String, UsageSums>> found = new EnumMap<>(Dimension.class);
    for (Dimension dimension : dimensions) {
      boolean named = dimension == Dimension.ORIGIN_NAME || filter.originName() != null;
      selects.add(
          "SELECT '%s', CONCAT(%s, ''), %s FROM %s WHERE %s GROUP BY %s"
              .formatted(
                  dimension.name(),
                  dimension.column,
                  SUMS,
                  named ? "content_usage" : "query_usage",
                  condition(filter, values),
                  dimension.column));
      found.put(dimension, new TreeMap<>());
    }
    database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection, String.join(" UNION ALL ", selects), Group::read, values.toArray()))
        .forEach(
            group ->
                found.get(group.dimension()).merge(group.key(), group.sums(), UsageSums::plus));
    return found;
  }

  private record Group(Dimension dimension, String key, UsageSums sums) {
    static Group read(ResultSet row) throws SQLException {
      Dimension dimension = Dimension.valueOf(row.getString(1));
      String value = row.getString(2);
      return new Group(
          dimension,
          switch (dimension) {
            case DAY -> LocalDate.ofEpochDay(Long.parseLong(value)).toString();
            case USER -> Ids.name(value);
            case CLUSTER, ORIGIN, ORIGIN_NAME -> value;
          },
          new UsageSums(
              row.getLong(3),
              row.getLong(4),
              row.getLong(5),
              row.getLong(6),
              row.getLong(7),
              row.getLong(8),
              row.getLong(9)));
    }
  }

  /** Returns the WHERE condition of a filter and appends its parameters to {@code values}. */
  static String condition(UsageFilter filter, List<Object> values) {
    Map<String, @Nullable Object> terms = new LinkedHashMap<>();
    terms.put("tenant = ?", filter.tenant());
    terms.put("used_day >= ?", filter.from().toEpochDay());
    terms.put("used_day <= ?", filter.to().toEpochDay());
    terms.put("principal = ?", filter.userId());
    // An ID is the name, optionally followed by U+001F and a generation.
    terms.put(
        "POSITION(? IN CONCAT(principal, '\u001f')) = 1",
        filter.user() == null ? null : filter.user() + '\u001f');
    terms.put("cluster_name = ?", filter.cluster());
    terms.put("origin = ?", filter.origin() == null ? null : filter.origin().name());
    terms.put("origin_name = ?", filter.originName());
    terms.values().removeIf(Objects::isNull);
    values.addAll(terms.values());
    return String.join(" AND ", terms.keySet());
  }
}
