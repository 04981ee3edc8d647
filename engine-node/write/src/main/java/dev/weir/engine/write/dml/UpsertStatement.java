package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand.Conflict;
import dev.weir.engine.analyzer.command.DataCommand.Insert;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.types.LogicalType;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * An INSERT … ON CONFLICT, bound to the table's current layout.
 *
 * @param name the table name
 * @param columns the columns that the statement provides values for, in order
 */
record UpsertStatement(
    TableIdentifier name,
    Insert insert,
    Conflict conflict,
    List<String> columns,
    InsertRows rows,
    TableLayout layout,
    ConflictTargets targets) {

  UpsertStatement {
    requireValid(insert, conflict, layout);
  }

  /**
   * Checks the ON CONFLICT clause.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if a key column is assigned
   */
  static void requireValid(Insert insert, Conflict conflict, TableLayout layout) {

    conflict.assignments().stream()
        .filter(each -> layout.isKey(layout.column(each.column())))
        .findFirst()
        .ifPresent(
            each -> {
              throw unsupported(
                  insert,
                  each.offset(),
                  "ON CONFLICT cannot change the column "
                      + each.column()
                      + ", which is part of the primary key",
                  "Assign only non-key columns. To change a key, use UPDATE.");
            });
  }

  static WeirException unsupported(Insert insert, int offset, String message, String hint) {
    return insert
        .query()
        .statement()
        .error(ErrorCode.STATEMENT_NOT_SUPPORTED, offset, 1, message, hint);
  }

  /**
   * Returns a query for the rows to write, with all table columns in order. For a {@link
   * MatchingUpsert}, the action and the old row's identity precede them.
   */
  ComposedSql query() {
    return query(null);
  }

  /**
   * Like {@link #query()}, with a last column for the number of the parameter row. As in a single
   * execution, DO UPDATE fails if two rows have the same key.
   *
   * @param batch null for a single execution, whose query has no such column
   */
  ComposedSql query(@Nullable ParameterRows batch) {
    ComposedSql query = new ComposedSql(batch).add(insert.with());
    return conflict.assignments().isEmpty() ? newRows(query) : allRows(query);
  }

  /**
   * DO NOTHING: selects the rows whose key is not in the table, keeping the first row for each key.
   */
  private ComposedSql newRows(ComposedSql query) {
    // Compute the values in a subquery, so that a volatile default is evaluated once per row.
    Function<Types.NestedField, String> value = field -> "weir_value_" + field.fieldId();
    List<Types.NestedField> fields = layout.schema().columns();
    boolean batch = query.rows() != null;
    query.add(
        select(Integer.toString(RowChanges.INSERT), column -> "NULL")
            + join(fields, value)
            + (batch ? ", weir_row" : "")
            + " FROM (SELECT ");
    query.add(join(fields, field -> given(field) + " AS " + value.apply(field)));
    addRows(query.add(batch ? ", weir_row" : ", row_number() OVER () AS weir_row"));
    query.add(") AS weir_new");
    if (!targets.replacesByKey()) {
      return addWithoutConflicts(query, value);
    }
    query.add(" ANTI JOIN " + table() + " ON " + sameKey(key(), value));
    if (batch) {
      // With row_number(), DuckDB 2.0 fails with an internal error for thousands of rows.
      return query.add(
          " QUALIFY weir_row = min(weir_row) OVER (PARTITION BY " + join(key(), value) + ")");
    }
    return query
        .add(" QUALIFY row_number() OVER (PARTITION BY " + join(key(), value))
        .add(" ORDER BY weir_row) = 1");
  }

  /**
   * NULL conflicts with no value. Rows that collide with each other only by a later key fail the
   * statement.
   */
  private ComposedSql addWithoutConflicts(
      ComposedSql query, Function<Types.NestedField, String> value) {
    query.add(
        targets.keys().stream()
            .map(key -> sameKey(key.stream().map(layout::column).toList(), value))
            .map(same -> "NOT EXISTS (SELECT 1 FROM " + table() + " WHERE " + same + ")")
            .collect(Collectors.joining(" AND ", " WHERE ", " QUALIFY ")));
    key().forEach(field -> query.add(value.apply(field) + " IS NULL OR "));
    return query.add(
        "weir_row = min(weir_row) OVER (PARTITION BY "
            + join(key(), value)
            + ") ORDER BY weir_row");
  }

  private String select(String action, UnaryOperator<String> oldValue) {
    return targets.replacesByKey()
        ? "SELECT "
        : layout.identityColumns().stream()
            .map(oldValue)
            .collect(Collectors.joining(", ", "SELECT " + action + ", ", ", "));
  }

  /** DO UPDATE: selects the new rows and the updated versions of existing rows. */
  private ComposedSql allRows(ComposedSql query) {
    Map<String, SqlSlice> values = ChangeStatement.values(conflict.assignments(), layout);
    String isNew = alias() + "." + SqlText.name(key().getFirst().name()) + " IS NULL";
    String before =
        select(
            "CASE WHEN %s THEN %s ELSE %s END"
                .formatted(isNew, RowChanges.INSERT, RowChanges.UPDATE),
            column ->
                layout
                    .types()
                    .asStored(layout.column(column), alias() + "." + SqlText.name(column)));
    for (Types.NestedField field : layout.schema().columns()) {
      SqlSlice value = values.get(field.name());
      // Without the casts, CASE would coerce its branches to a common type.
      String toColumn = " AS " + layout.types().engineName(field) + ")";
      query.add(
          before + "CASE WHEN " + isNew + " THEN CAST(" + excluded(field) + toColumn + " ELSE ");
      if (value == null) {
        query.add(alias() + "." + SqlText.name(field.name()));
      } else {
        query.add("CAST(").addValue(value, field, layout).add(toColumn);
      }
      query.add(" END");
      before = ", ";
    }
    ParameterRows batch = query.rows();
    if (batch != null) {
      query.add(", weir_new.weir_row");
    }
    // Pack the new row into one struct named "excluded", so that unqualified names resolve to the
    // existing row.
    query.add(
        " FROM (SELECT struct_pack("
            + join(
                layout.schema().columns(),
                field -> SqlText.name(field.name()) + " := " + given(field))
            + ") AS excluded");
    if (!targets.replacesByKey()) {
      query.add(", row_number() OVER () AS weir_row");
    }
    addRows(query.add(batch == null ? "" : ", weir_row")).add(") AS weir_new");
    if (batch != null) {
      // The assignments may have parameters too.
      query.add(" JOIN " + batch.placeholder() + " ON weir_new.weir_row = " + ParameterRows.NUMBER);
    }
    query.add(" LEFT JOIN " + table() + " ON " + sameKey(key(), this::excluded));
    if (conflict.where() != null) {
      query.add(" WHERE " + isNew + " OR (").add(conflict.where()).add("\n)");
    }
    return targets.replacesByKey() ? query : query.add(" ORDER BY weir_new.weir_row");
  }

  /** Appends a FROM clause with the given rows. */
  private ComposedSql addRows(ComposedSql query) {
    query.add(" FROM (");
    return query.rows() == null
        ? rows.addQuery(query).add("\n) AS weir_rows(" + columnAliases() + ")")
        : rows.addBatchQuery(query).add(") AS weir_rows(" + columnAliases() + ", weir_row)");
  }

  private List<Types.NestedField> key() {
    return targets.first(columns).stream().map(layout::column).toList();
  }

  private String columnAliases() {
    return IntStream.range(0, columns.size())
        .mapToObj(UpsertStatement::columnAlias)
        .collect(Collectors.joining(", "));
  }

  private static String columnAlias(int index) {
    return "weir_" + index;
  }

  /**
   * Returns the SQL expression for the value that the INSERT provides for a column. Key values are
   * cast to the column's type, so that they can be compared. As in DuckDB, other values are cast
   * only if they come from a VALUES list, and keep their own type if they come from a query.
   */
  private String given(Types.NestedField field) {
    int index = columns.indexOf(field.name());
    String value = index < 0 ? layout.defaultSql(field) : columnAlias(index);
    if (layout.types().find(field) instanceof LogicalType type && type.sized() != null) {
      // A key conflicts by the rounded or trimmed value that the row would store.
      return type.encode(value);
    }
    return targets.keys().stream().anyMatch(key -> key.contains(field.name()))
            || index < 0
            || rows.isValuesList()
        ? "CAST(" + value + " AS " + layout.types().engineName(field) + ")"
        : value;
  }

  private String excluded(Types.NestedField field) {
    return "weir_new.excluded." + SqlText.name(field.name());
  }

  private String alias() {
    return SqlText.name(insert.alias() == null ? name.name() : insert.alias());
  }

  private String table() {
    return SqlText.table(name.namespace().levels(), name.name()) + " AS " + alias();
  }

  private String sameKey(List<Types.NestedField> key, Function<Types.NestedField, String> given) {
    return key.stream()
        .map(field -> alias() + "." + SqlText.name(field.name()) + " = " + given.apply(field))
        .collect(Collectors.joining(" AND "));
  }

  private static String join(
      List<Types.NestedField> fields, Function<Types.NestedField, String> text) {
    return fields.stream().map(text).collect(Collectors.joining(", "));
  }
}
