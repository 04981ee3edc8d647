package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.resolve.RelationKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a rollup: partial aggregates of joined tables, grouped by keys. The partials of
 * disjoint parts of the fact table can be concatenated. Schemas, policies, snapshots and the time
 * zone are not part of a shape. Immutable.
 *
 * @param sources the FROM clause, whose tables have the aliases {@code t0}, {@code t1} and so on
 * @param factIndex the position of the fact table in {@code sources}
 * @param keys canonical SQL expressions, sorted
 * @param partials canonical aggregate calls, sorted
 */
public record RollupShape(
    List<Source> sources, int factIndex, List<String> keys, List<String> partials) {
  /** Starts every generated name. A statement that contains it is not rewritten. */
  public static final String PREFIX = "_weir_r";

  static final String ROW_COUNT = "count(*)";

  /**
   * The column of a partial.
   *
   * @param function count, sum, min or max
   * @param countColumn for a sum, the column that counts its inputs
   */
  public record Measure(String column, String function, @Nullable String countColumn) {}

  /** A table, and the SQL around its name in the FROM clause. */
  public record Source(RelationKey relation, String before, String after) {}

  public RollupShape {
    sources = List.copyOf(sources);
    keys = List.copyOf(new TreeSet<>(keys));
    partials = List.copyOf(new TreeSet<>(partials));
  }

  /** Returns the table that may be aggregated file by file. It occurs once in the shape. */
  public RelationKey fact() {
    return sources.get(factIndex).relation();
  }

  /** Returns all tables, in the order of the FROM clause. */
  public List<RelationKey> relations() {
    return sources.stream().map(Source::relation).toList();
  }

  /** Returns whether both shapes aggregate the same rows. */
  public boolean hasSameSource(RollupShape other) {
    return factIndex == other.factIndex && sources.equals(other.sources);
  }

  /** Returns whether this shape has all keys and partials of another. */
  public boolean covers(RollupShape other) {
    return hasSameSource(other)
        && keys.containsAll(other.keys)
        && partials.containsAll(other.partials);
  }

  /** Returns the smallest shape that covers both; empty if their sources differ. */
  public Optional<RollupShape> merge(RollupShape other) {
    return hasSameSource(other)
        ? Optional.of(
            new RollupShape(
                sources, factIndex, concat(keys, other.keys), concat(partials, other.partials)))
        : Optional.empty();
  }

  /** Returns the column names of the partials, keys first. They need no quoting. */
  public List<String> columns() {
    return concat(keys, partials).stream().map(this::columnOf).toList();
  }

  /**
   * Returns the query that computes the partials. It can fail on rows that the matched statement
   * would have filtered out.
   *
   * @param tables a name or parenthesized query for each of {@link #relations}, with the caller's
   *     policy and without the filters of the request
   */
  public String partialsSql(List<String> tables) {
    StringBuilder from = new StringBuilder();
    for (int i = 0; i < sources.size(); i++) {
      from.append(sources.get(i).before()).append(tables.get(i)).append(sources.get(i).after());
    }
    return select(concat(keys, partials), from.toString());
  }

  /**
   * Returns the query that computes this shape's partials, with one row per key, from those of a
   * shape that {@linkplain #covers covers} it.
   */
  public String regroupSql(RollupShape stored, String relation) {
    List<String> values = new ArrayList<>();
    keys.forEach(key -> values.add(stored.columnOf(key)));
    for (String partial : partials) {
      String function = partial.substring(0, partial.indexOf('('));
      values.add(combine(function, stored.columnOf(partial), ""));
    }
    return select(values, relation);
  }

  /** Returns the SQL that combines the partials of an aggregate function, with the same type. */
  static String combine(String function, String column, String filterClause) {
    String call = "(" + column + ")" + filterClause;
    return switch (function) {
      case "count" -> "CAST(coalesce(sum" + call + ", 0) AS BIGINT)";

      default -> function + call;
    };
  }

  /** Returns the column that counts the input rows. Every matched shape has it. */
  public String rowCountColumn() {
    return columnOf(ROW_COUNT);
  }

  /** Describes the columns of the partials. */
  public List<Measure> measures() {
    List<Measure> measures = new ArrayList<>();
    for (String partial : partials) {
      String function = partial.substring(0, partial.indexOf('('));
      String count =
          function.equals("sum") ? columnOf("count" + partial.substring(function.length())) : null;
      measures.add(new Measure(columnOf(partial), function, count));
    }
    return measures;
  }

  /** Returns the column name of one of {@link #keys} or {@link #partials}. */
  public String columnOf(String keyOrPartial) {
    int key = keys.indexOf(keyOrPartial);
    return key >= 0 ? PREFIX + "k" + key : PREFIX + "p" + partials.indexOf(keyOrPartial);
  }

  private String select(List<String> values, String from) {
    List<String> names = columns();
    StringBuilder sql = new StringBuilder("SELECT ");
    for (int i = 0; i < values.size(); i++) {
      sql.append(i == 0 ? "" : ", ").append(values.get(i)).append(" AS ").append(names.get(i));
    }
    sql.append(" FROM ").append(from);
    for (int i = 1; i <= keys.size(); i++) {
      sql.append(i == 1 ? " GROUP BY " : ", ").append(i);
    }
    // A row for no input would become a group of a query that groups by a constant.
    return sql.append(keys.isEmpty() ? " HAVING count(*) > 0" : "").toString();
  }

  private static List<String> concat(List<String> first, List<String> second) {
    List<String> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }
}
