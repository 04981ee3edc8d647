package dev.weir.engine.federation;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.federation.DatabaseDialect.Comparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.expressions.Binder;
import org.apache.iceberg.expressions.BoundReference;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.ExpressionVisitors;
import org.apache.iceberg.expressions.ExpressionVisitors.BoundExpressionVisitor;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * A query on one table of an external database, with projection and filter pushdown. DuckDB applies
 * the original filter again, so the pushed-down filter may return extra rows, but must never omit a
 * matching row.
 *
 * @param parameters the values of the parameter markers
 * @param rowLimit a row limit that the driver applies; 0 for none
 */
public record ExternalQuery(String sql, List<Object> parameters, int rowLimit) {

  public ExternalQuery(String sql, List<Object> parameters) {
    this(sql, parameters, 0);
  }

  /**
   * Builds the query for a table scan.
   *
   * @param columns the columns to read, at least one
   * @param condition the filter, in terms of the table's column names
   * @param limit the maximum number of rows; 0 for no limit
   */
  public static ExternalQuery of(
      ConnectionSettings settings,
      ResolvedExternalTable table,
      List<NestedField> columns,
      Expression condition,
      long limit) {
    DatabaseDialect dialect = settings.type().dialect();
    Map<Integer, ExternalColumn> all = ExternalColumn.of(table);
    Condition where = condition(new PredicateTranslator(dialect, all), table.schema(), condition);
    String sql =
        columns.stream()
            .map(column -> dialect.selectItem(all.get(column.fieldId())))
            .collect(Collectors.joining(", ", "SELECT ", " FROM "));
    sql += dialect.quote(table.externalSchema()) + "." + dialect.quote(table.name().name());
    if (where != null) {
      sql += " WHERE " + where.sql();
    }
    ExternalQuery query = new ExternalQuery(sql, where == null ? List.of() : where.parameters());
    return limit > 0 ? dialect.limit(query, limit) : query;
  }

  private static @Nullable Condition condition(
      PredicateTranslator writer, Schema schema, Expression expression) {
    Expression bound;
    try {
      bound = Binder.bind(schema.asStruct(), expression, true);
    } catch (ValidationException | IllegalArgumentException notComparable) {
      return null; // DuckDB will report the error
    }
    return ExpressionVisitors.visit(bound, writer);
  }

  /** A SQL predicate and its parameters. A null Condition means that no rows are filtered out. */
  private record Condition(String sql, List<Object> parameters) {

    Condition with(String operator, Condition other) {
      List<Object> all = new ArrayList<>(parameters);
      all.addAll(other.parameters);
      return new Condition("(" + sql + operator + other.sql + ")", List.copyOf(all));
    }
  }

  private static final class PredicateTranslator
      extends BoundExpressionVisitor<@Nullable Condition> {
    private final DatabaseDialect dialect;
    private final Map<Integer, ExternalColumn> columns;

    PredicateTranslator(DatabaseDialect dialect, Map<Integer, ExternalColumn> columns) {
      this.dialect = dialect;
      this.columns = columns;
    }

    @Override
    public @Nullable Condition alwaysTrue() {
      return null;
    }

    @Override
    public Condition alwaysFalse() {
      return new Condition("1 = 0", List.of());
    }

    @Override
    public @Nullable Condition not(@Nullable Condition result) {
      // Not pushed down: negating a predicate that matches extra rows would omit needed rows.
      return null;
    }

    @Override
    public @Nullable Condition and(@Nullable Condition left, @Nullable Condition right) {
      return left == null ? right : right == null ? left : left.with(" AND ", right);
    }

    @Override
    public @Nullable Condition or(@Nullable Condition left, @Nullable Condition right) {
      return left == null || right == null ? null : left.with(" OR ", right);
    }

    @Override
    public <T> Condition isNull(BoundReference<T> column) {
      return new Condition(dialect.readExpression(column(column)) + " IS NULL", List.of());
    }

    @Override
    public <T> Condition notNull(BoundReference<T> column) {
      ExternalColumn source = column(column);
      // In PostgreSQL, IS NOT NULL is false for a composite value that has a NULL field.
      boolean text = source.type().typeId() == Type.TypeID.STRING;
      String value = text ? dialect.readExpression(source) : dialect.quote(source.name());
      return new Condition(value + " IS NOT NULL", List.of());
    }

    @Override
    public <T> @Nullable Condition eq(BoundReference<T> column, Literal<T> value) {
      return compared(column, Comparison.EQUAL, " = ?", Set.of(value.value()));
    }

    @Override
    public <T> @Nullable Condition in(BoundReference<T> column, Set<T> values) {
      String marks = String.join(", ", Collections.nCopies(values.size(), "?"));
      return compared(column, Comparison.EQUAL, " IN (" + marks + ")", values);
    }

    @Override
    public <T> @Nullable Condition lt(BoundReference<T> column, Literal<T> value) {
      return compared(column, Comparison.LESS, " < ?", Set.of(value.value()));
    }

    @Override
    public <T> @Nullable Condition ltEq(BoundReference<T> column, Literal<T> value) {
      return compared(column, Comparison.LESS, " <= ?", Set.of(value.value()));
    }

    @Override
    public <T> @Nullable Condition gt(BoundReference<T> column, Literal<T> value) {
      return compared(column, Comparison.GREATER, " > ?", Set.of(value.value()));
    }

    @Override
    public <T> @Nullable Condition gtEq(BoundReference<T> column, Literal<T> value) {
      return compared(column, Comparison.GREATER, " >= ?", Set.of(value.value()));
    }

    @Override
    public <T> @Nullable Condition startsWith(BoundReference<T> column, Literal<T> value) {
      String pattern = value.value().toString().replaceAll("[%_|]", "|$0") + "%";
      return compared(column, Comparison.PREFIX, " LIKE ? ESCAPE '|'", Set.of(pattern));
    }

    @Override
    public <T> @Nullable Condition notEq(BoundReference<T> column, Literal<T> value) {
      return null;
    }

    @Override
    public <T> @Nullable Condition notIn(BoundReference<T> column, Set<T> values) {
      return null;
    }

    @Override
    public <T> @Nullable Condition notStartsWith(BoundReference<T> column, Literal<T> value) {
      return null;
    }

    private @Nullable Condition compared(
        BoundReference<?> reference, Comparison how, String comparison, Set<?> values) {
      ExternalColumn column = column(reference);
      String compared = dialect.comparisonExpression(column, how, values);
      Function<Object, Object> convert = value -> dialect.parameter(value, column.type());
      ExternalQuery range = dialect.indexRange(column, how, values);
      Condition wider = range == null ? null : new Condition(range.sql(), range.parameters());
      if (compared == null) {
        return wider;
      }
      Condition exact =
          new Condition(
              compared + comparison.replace("?", dialect.placeholder(column, how, values)),
              values.stream().map(convert).toList());
      return and(wider, exact);
    }

    private ExternalColumn column(BoundReference<?> reference) {
      return columns.get(reference.fieldId());
    }
  }
}
