package dev.weir.content.query;

import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.sql.SqlText;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the statements that check the parts of a model. Pure functions. */
public final class ModelStatements {
  private ModelStatements() {}

  /** Returns a statement whose result columns are those of a table. */
  public static String columnsOf(TableName table) {
    return "SELECT * FROM " + table.sql();
  }

  /**
   * Returns a statement whose one column is a field. The field is also in the WHERE clause, where
   * the engine rejects aggregates.
   *
   * @throws WeirException BAD_REQUEST if the field is an invalid calculated column
   */
  public static String field(QuerySource source, String field) {
    SourceSql fields = new SourceSql(source, QueryCalendar.iso(LocalDate.EPOCH));
    String value = fields.field(field).sql();
    return fields.with(Map.of())
        + "SELECT "
        + value
        + " AS _value\n"
        + fields.from()
        + "\nWHERE "
        + value
        + " IS NULL";
  }

  /**
   * Returns a statement that computes a measure.
   *
   * @throws WeirException BAD_REQUEST if the measure is invalid
   */
  public static String measure(QuerySource source, String measure) {
    SourceSql fields = new SourceSql(source, QueryCalendar.iso(LocalDate.EPOCH));
    String value =
        fields.measure(new QueryMeasure(null, null, measure, null, null, List.of(), null));
    return fields.with(Map.of()) + "SELECT " + value + " AS _value\n" + fields.from();
  }

  /** Returns a statement that uses a join. */
  public static String join(QuerySource source, ModelJoin join) {
    return field(source, join.name() + "." + join.keys().getFirst().column());
  }

  /** Returns a statement that counts the keys that occur more than once in a joined table. */
  public static String duplicateKeys(QuerySource source, ModelJoin join) {
    List<String> keys = join.keys().stream().map(key -> SqlText.name(key.column())).toList();
    return "SELECT count(*) FROM (SELECT 1 FROM %s WHERE %s GROUP BY %s HAVING count(*) > 1)"
        .formatted(
            source.tableOf(join).sql(),
            keys.stream().map(key -> key + " IS NOT NULL").collect(Collectors.joining(" AND ")),
            String.join(", ", keys));
  }

  /** Returns statements that together read every column that the model names. */
  public static List<String> all(QuerySource source) {
    return Stream.of(
            Stream.of("SELECT count(*) FROM " + source.table().sql()),
            source.joins().stream().map(join -> join(source, join)),
            source.columns().stream().map(column -> field(source, column.name())),
            source.measures().stream().map(measure -> measure(source, measure.name())),
            declaredFields(source).stream())
        .flatMap(Function.identity())
        .toList();
  }

  private static Optional<String> declaredFields(QuerySource source) {
    SourceSql fields = new SourceSql(source, QueryCalendar.iso(LocalDate.EPOCH));
    List<String> columns =
        source.fields().stream()
            .filter(field -> source.indexOfColumn(field.name()) < 0)
            .map(field -> fields.field(field.name()).sql())
            .toList();
    return columns.isEmpty()
        ? Optional.empty()
        : Optional.of(fields.with(Map.of()) + QueryTerms.select(columns) + fields.from());
  }
}
