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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A DELETE (no assignments) or UPDATE, bound to the table's current layout.
 *
 * @param check the row policy that the updated rows must satisfy
 * @param rows the parameter rows of a batch execution; null for a single execution
 */
record ChangeStatement(
    TableIdentifier name,
    @Nullable String alias,
    List<Assignment> assignments,
    @Nullable SqlSlice where,
    TableLayout layout,
    RowPolicyCheck check,
    @Nullable ParameterRows rows) {

  boolean isUpdate() {
    return !assignments.isEmpty();
  }

  /** Returns whether the statement assigns to a primary key column. */
  boolean changesKey() {
    return assignments.stream().anyMatch(each -> layout.isKey(layout.column(each.column())));
  }

  /**
   * Returns a query for the keys of the affected rows, followed by the complete new rows for an
   * UPDATE.
   */
  ComposedSql query() {
    ComposedSql query = new ComposedSql(rows);
    String table = SqlText.name(alias == null ? name.name() : alias);
    String keys =
        layout.identityColumns().stream()
            .map(column -> table + "." + SqlText.name(column))
            .collect(Collectors.joining(", "));
    query.add("SELECT " + keys);
    if (!assignments.isEmpty()) {
      addRow(query, table);
    }
    if (rows != null) {
      query.add(", " + ParameterRows.NUMBER);
    }
    query.add(" FROM " + SqlText.table(name.namespace().levels(), name.name()) + " AS " + table);
    if (rows != null) {
      query.add(", " + rows.placeholder());
    }
    if (where != null) {
      query.add(" WHERE (").add(where).add("\n)");
    }
    if (rows != null || layout.keyColumns().isEmpty()) {
      // Emulates sequential execution: if two parameter rows match the same table row, the later
      // one wins.
      String latest = rows == null ? "" : " ORDER BY " + ParameterRows.NUMBER + " DESC";
      query.add(" QUALIFY row_number() OVER (PARTITION BY " + keys + latest + ") = 1");
    }
    return query;
  }

  /**
   * Returns the target table column of each column of {@link #query}; null for the leading key
   * columns.
   */
  List<@Nullable String> changedColumns() {
    List<@Nullable String> columns =
        new ArrayList<>(Collections.nCopies(layout.identityColumns().size(), null));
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

  /**
   * Returns the layout of the temporary files that hold the keys and new values of the changed rows
   * until the table's data files are rewritten.
   */
  TableLayout stagedLayout() {
    List<Types.NestedField> fields = new ArrayList<>();
    AtomicInteger id = new AtomicInteger(layout.schema().highestFieldId());
    List<String> identity = layout.identityColumns();
    for (int i = 0; i < identity.size(); i++) {
      Type type =
          TypeUtil.assignFreshIds(layout.column(identity.get(i)).type(), id::incrementAndGet);
      fields.add(Types.NestedField.optional(id.incrementAndGet(), KeyedRewrite.keyName(i), type));
    }
    List<String> order =
        layout.keyColumns().isEmpty()
            ? List.of()
            : fields.stream().map(field -> SqlText.name(field.name())).toList();
    if (!assignments.isEmpty()) {
      fields.addAll(layout.schema().columns());
    }
    return new TableLayout(
        new Schema(fields),
        PartitionSpec.unpartitioned(),
        List.of(),
        order,
        Long.MAX_VALUE / 2,
        layout.rowGroupRows(),
        layout.pageVersion());
  }
}
