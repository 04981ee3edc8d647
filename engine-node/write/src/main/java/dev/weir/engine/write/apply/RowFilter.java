package dev.weir.engine.write.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The row filter of a segment's sender. It refers to columns by field ID, so it survives renames. A
 * row for which it cannot be evaluated does not pass. Immutable.
 *
 * @param columns the field ID of each column that the predicate names
 */
record RowFilter(String predicate, Map<String, Integer> columns) {

  /**
   * @param schema the schema whose column names the predicate uses
   */
  static RowFilter of(String predicate, Schema schema) {
    List<String> names =
        SqlLexer.stream(predicate).filter(Token::isName).map(Token::value).toList();
    boolean all = names.stream().anyMatch("COLUMNS"::equalsIgnoreCase);
    Map<String, Integer> columns = new TreeMap<>();
    for (NestedField column : schema.columns()) {
      if (all || names.stream().anyMatch(column.name()::equalsIgnoreCase)) {
        columns.put(column.name(), column.fieldId());
      }
    }
    return new RowFilter(predicate, columns);
  }

  /** Parses the result of {@link #toJson}; empty if the text is not a filter. */
  static Optional<RowFilter> fromJson(String json) {
    try {
      return Optional.ofNullable(JsonMappers.LENIENT.readValue(json, RowFilter.class))
          .filter(filter -> filter.predicate() != null && filter.columns() != null);
    } catch (JsonProcessingException invalid) {
      return Optional.empty();
    }
  }

  String toJson() {
    return JsonMappers.LENIENT.valueToTree(this).toString();
  }

  /**
   * Returns whether the filter is a safe expression that fits the table's present columns. It comes
   * from storage, and the connection can access files.
   */
  boolean isUsable(ApplyScope scope, SessionOpener sessions)
      throws SQLException, InterruptedException {
    Schema schema = scope.layout().schema();
    if (!columns.values().stream().allMatch(id -> schema.asStruct().field(id) != null)) {
      return false;
    }
    try {
      Policy policy = Policy.newBuilder().addRowFilters(predicate).build();
      String unused = sessions.rowFilter(TableIdentifier.of("stream"), policy);
    } catch (WeirException unsafe) {
      return false;
    }
    try {
      scope.execute(passingChanges(scope.layout()) + " LIMIT 0");
      return true;
    } catch (SQLException failure) {
      return switch (SqlFailures.kindOf(failure)) {
        case BINDER, CONVERSION, INPUT -> false;
        default -> throw failure;
      };
    }
  }

  /** Returns the columns that the filter reads. */
  List<NestedField> fields(Schema schema) {
    return columns.values().stream().map(schema::findField).toList();
  }

  /**
   * Returns a query for the {@code weir_seq} of the changes that pass. A change does not pass if it
   * leaves a column of the filter unchanged, because that value is not known yet.
   */
  String passingChanges(TableLayout layout) {
    return passing(
        layout,
        "%s WHERE list_has_any(weir_unchanged, %s::INTEGER[]) IS NOT TRUE"
            .formatted(ChangeTable.NAME, List.copyOf(columns.values())));
  }

  /** Returns a query for the {@code weir_seq} of the rows of a relation that pass. */
  String passing(TableLayout layout, String relation) {
    String renamed =
        columns.entrySet().stream()
            .map(
                column ->
                    ", %s AS %s"
                        .formatted(
                            layout.types().decode(layout.schema().findField(column.getValue())),
                            SqlText.name(column.getKey())))
            .collect(Collectors.joining());
    return "SELECT weir_seq FROM (SELECT weir_seq%s FROM %s) WHERE TRY((%s\n)::BOOLEAN)"
        .formatted(renamed, relation, predicate);
  }
}
