package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A DELETE (no assignments) or UPDATE, bound to the table's current layout.
 *
 * @param rows the parameter rows of a batch execution; null for a single execution
 */
record ChangeStatement(
    TableIdentifier name,
    @Nullable String alias,
    List<Assignment> assignments,
    @Nullable SqlSlice where,
    TableLayout layout,
    @Nullable ParameterRows rows)
    implements RowChanges {

  @Override
  public boolean writesRows() {
    return !assignments.isEmpty();
  }

  @Override
  public boolean changesKey() {
    return assignments.stream().anyMatch(each -> layout.isKey(layout.column(each.column())));
  }

  @Override
  public ComposedSql query() {
    ComposedSql query = new ComposedSql(rows);
    String table = SqlText.name(alias == null ? name.name() : alias);
    String keys =
        layout.identityColumns().stream()
            .map(column -> table + "." + SqlText.name(column))
            .collect(Collectors.joining(", "));
    query.add("SELECT " + (writesRows() ? UPDATE : DELETE) + ", " + keys);
    if (!assignments.isEmpty()) {
      addRow(query, table);
    }
    if (rows != null) {
      query.add(", " + ParameterRows.NUMBER);
    }
    String target = SqlText.table(name.namespace().levels(), name.name());
    // Identical rows of a table without a key are told apart by number.
    boolean numbered = rows != null && layout.keyColumns().isEmpty();
    query.add(
        " FROM "
            + (numbered
                ? "(SELECT *, row_number() OVER () AS weir_row FROM " + target + ")"
                : target)
            + " AS "
            + table);
    if (rows != null) {
      query.add(", " + rows.placeholder());
    }
    if (where != null) {
      query.add(" WHERE (").add(where).add("\n)");
    }
    if (rows != null) {
      // Emulates sequential execution: if two parameter rows match the same table row, the later
      // one wins.
      query.add(
          " QUALIFY row_number() OVER (PARTITION BY "
              + (numbered ? table + ".weir_row" : keys)
              + " ORDER BY "
              + ParameterRows.NUMBER
              + " DESC) = 1");
    }
    return query;
  }

  @Override
  public List<@Nullable String> changedColumns() {
    List<@Nullable String> columns =
        new ArrayList<>(Collections.nCopies(1 + layout.identityColumns().size(), null));
    if (!assignments.isEmpty()) {
      layout.schema().columns().forEach(field -> columns.add(field.name()));
    }
    return columns;
  }

  private void addRow(ComposedSql query, String table) {
    Map<String, SqlSlice> values = values(assignments, layout);
    for (Types.NestedField field : layout.schema().columns()) {
      SqlSlice value = values.get(field.name());
      query.add(", ");
      if (value == null) {
        query.add(table + "." + SqlText.name(field.name()));
      } else {
        query.add("(").add(value).add("\n)");
      }
    }
  }

  /** Returns the assigned expressions by exact column name. */
  static Map<String, SqlSlice> values(List<Assignment> assignments, TableLayout layout) {
    Map<String, SqlSlice> values = new LinkedHashMap<>();
    for (Assignment assignment : assignments) {
      String column = layout.column(assignment.column()).name();
      if (values.put(column, assignment.value()) != null) {
        throw assignment
            .value()
            .statement()
            .error(
                ErrorCode.SYNTAX_ERROR,
                assignment.offset(),
                assignment.column().length(),
                "the column " + column + " is assigned twice",
                "Remove one of the assignments.");
      }
    }
    return values;
  }
}
