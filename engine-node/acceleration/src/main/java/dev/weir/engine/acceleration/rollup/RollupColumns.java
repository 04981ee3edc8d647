package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.analyzer.rollup.RollupShape;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The columns of a rollup, and the SQL that stores and combines them without changing a type.
 * Immutable.
 *
 * @param types DuckDB's type of each of the shape's columns
 */
record RollupColumns(RollupShape shape, List<String> types) {
  /** The types whose values are unchanged after a cast back from Parquet. */
  private static final Pattern STORABLE =
      Pattern.compile(
          "BOOLEAN|U?(TINYINT|SMALLINT|INTEGER|BIGINT)|HUGEINT|FLOAT|DOUBLE|DECIMAL\\(\\d+,\\d+\\)|VARCHAR|BLOB|UUID"
              + "|DATE|TIME|TIMESTAMP( WITH TIME ZONE)?|ENUM\\(.*\\)",
          Pattern.DOTALL);

  RollupColumns {
    if (!types.stream().allMatch(STORABLE.asMatchPredicate())) {
      throw new RollupException(Refusal.TYPE);
    }
  }

  /**
   * Returns whether deleted rows can be subtracted exactly. A floating-point sum would retain
   * rounding errors, and a floating-point key the sign of a deleted zero.
   */
  boolean isSubtractable() {
    return shape.measures().stream()
            .allMatch(
                measure -> measure.function().equals("count") || measure.countColumn() != null)
        && !types.contains("DOUBLE")
        && !types.contains("FLOAT");
  }

  /** Returns the query to write for a query of partial aggregates. */
  String encode(String query, boolean negated) {
    List<String> names = shape.columns();
    StringJoiner select = new StringJoiner(", ", "SELECT ", " FROM (" + query + ")");
    for (int i = 0; i < names.size(); i++) {
      // DuckDB would write a HUGEINT as a DOUBLE.
      String type = types.get(i).equals("HUGEINT") ? "DECIMAL(38,0)" : types.get(i);
      String sign = negated && i >= shape.keys().size() ? "-" : "";
      select.add("CAST(" + sign + names.get(i) + " AS " + type + ") AS " + names.get(i));
    }
    return select.toString();
  }

  /**
   * Returns the subquery for the partial aggregates in some files.
   *
   * @param signed whether a file has negated aggregates
   * @throws RollupException if a file is damaged
   */
  String decode(List<RollupFile> files, boolean signed) {
    List<String> names = shape.columns();
    int keys = shape.keys().size();
    StringJoiner select =
        new StringJoiner(", ", "(SELECT ", " FROM " + RollupFile.scan(files) + " AS stored");
    for (int i = 0; i < names.size(); i++) {
      String type = types.get(i);
      boolean summed = signed && i >= keys;
      String value = summed ? net(shape.measures().get(i - keys)) : names.get(i);
      // Parsing and binding a cast takes about 0.2 ms.
      boolean cast = summed || type.equals("HUGEINT") || type.startsWith("ENUM");
      select.add(cast ? "CAST(" + value + " AS " + type + ") AS " + names.get(i) : value);
    }
    if (!signed) {
      return select + ")";
    }
    String groups = keys == 0 ? "" : " GROUP BY " + String.join(", ", names.subList(0, keys));
    return select + groups + " HAVING sum(stored." + shape.rowCountColumn() + ") > 0)";
  }

  /** A sum is NULL once all its values are deleted. */
  private static String net(RollupShape.Measure measure) {
    String total = "sum(stored." + measure.column() + ")";
    return measure.countColumn() == null
        ? total
        : "CASE WHEN sum(stored." + measure.countColumn() + ") > 0 THEN " + total + " END";
  }

  /** Returns the query to write for one row per group, sorted by the given keys first. */
  String merge(List<RollupFile> files, boolean signed, Collection<String> leadingKeys) {
    String rows = decode(files, signed);
    StringJoiner order = new StringJoiner(", ", " ORDER BY ", "").setEmptyValue("");
    Stream.concat(leadingKeys.stream(), shape.keys().stream())
        .map(shape.keys()::indexOf)
        .filter(index -> index >= 0)
        .distinct()
        .forEach(index -> order.add(Integer.toString(index + 1)));
    return encode(signed ? rows : shape.regroupSql(shape, rows), false) + order;
  }
}
