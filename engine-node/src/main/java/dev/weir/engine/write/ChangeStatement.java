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
 * A DELETE (no assignments) or UPDATE against a table as it is now.
 *
 * @param check what rows the caller may leave
 * @param rows of parameters, for each of which it is meant; null: it has its parameters once
 */
record ChangeStatement(
    TableIdentifier name,
    @Nullable String alias,
    List<Assignment> assignments,
    @Nullable SqlSlice where,
    TableLayout layout,
    RowCheck check,
    @Nullable ParameterRows rows) {

  boolean isUpdate() {
    return !assignments.isEmpty();
  }

  /** Whether rows may end up with another key. */
  boolean changesKey() {
    return assignments.stream().anyMatch(each -> layout.isKey(layout.column(each.column())));
  }

  /** Keys of the rows, then for an UPDATE the whole rows as they are to be. */
  ComposedSql query() {
    ComposedSql query = new ComposedSql(rows);
    String table = SqlText.name(alias == null ? name.name() : alias);
    String keys =
        layout.identity().stream()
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
      query.add(", " + rows.standIn());
    }
    if (where != null) {
      query.add(" WHERE (").add(where).add("\n)");
    }
    if (rows != null || layout.keyColumns().isEmpty()) {
      // As if one ran after the other: of two that mean the same row, the later one counts.
      String latest = rows == null ? "" : " ORDER BY " + ParameterRows.NUMBER + " DESC";
      query.add(" QUALIFY row_number() OVER (PARTITION BY " + keys + latest + ") = 1");
    }
    return query;
  }

  /** For each column of {@link #query} the column of the table that gets it; null: none. */
  List<@Nullable String> changedColumns() {
    List<@Nullable String> columns =
        new ArrayList<>(Collections.nCopies(layout.identity().size(), null));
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

  /** What is assigned, by the exact name of the column. */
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
                "the column " + column + " is set twice",
                "Set it once.");
      }
    }
    return values;
  }

  /** Columns of the query's rows as they are kept until the files are rewritten. */
  TableLayout stagedLayout() {
    List<Types.NestedField> fields = new ArrayList<>();
    AtomicInteger id = new AtomicInteger(layout.schema().highestFieldId());
    List<String> identity = layout.identity();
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
        layout.pages());
  }
}
