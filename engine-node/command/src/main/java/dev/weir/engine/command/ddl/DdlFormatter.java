package dev.weir.engine.command.ddl;

import dev.weir.contracts.meta.ForeignEntries;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.write.table.ResettableOption;
import dev.weir.engine.write.table.TableOptions;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import dev.weir.storage.iceberg.RowExpiration;
import dev.weir.types.ColumnTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.SortDirection;
import org.apache.iceberg.SortField;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.View;
import org.jspecify.annotations.Nullable;

/** Generates the CREATE statement of a table or view, for SHOW CREATE. Stateless. */
public final class DdlFormatter {
  private static final Map<String, String> OPTIONS =
      Map.of(
          TableProperties.WRITE_TARGET_FILE_SIZE_BYTES,
          "target_file_size",
          "weir.row-group-rows",
          "row_group_rows",
          RowExpiration.COLUMN,
          "row_retention_column",
          RowExpiration.DAYS,
          "row_retention_days",
          "comment",
          "comment");

  /**
   * Matches a partition transform as Iceberg prints it, such as {@code day} or {@code bucket[16]}.
   */
  static final Pattern TRANSFORM = Pattern.compile("([a-z]+)(?:\\[(\\d+)])?");

  private DdlFormatter() {}

  public static String namespace(Namespace name, String comment) {
    return "CREATE NAMESPACE " + readable(TableIdentifier.of(name.levels())) + comment(comment);
  }

  public static String view(TableIdentifier name, View view) {
    if (view.properties().containsKey(ForeignEntries.SETTINGS)) {
      return foreignTable(name, view);
    }
    SQLViewRepresentation query = view.sqlFor(ViewStatements.DIALECT);
    return "CREATE VIEW "
        + readable(name)
        + comment(view.properties().get(CommentStatements.PROPERTY))
        + " AS "
        + (query == null ? "" : query.sql());
  }

  private static String foreignTable(TableIdentifier name, View entry) {
    return entry.schema().columns().stream()
        .map(field -> column(entry.properties(), field, null))
        .collect(
            Collectors.joining(
                ",\n",
                "CREATE TABLE " + readable(name) + " (\n",
                "\n) -- read in place through its connection"));
  }

  private static String comment(@Nullable String text) {
    return text == null || text.isEmpty() ? "" : " COMMENT " + SqlText.string(text);
  }

  public static String table(TableIdentifier name, Table table) {
    List<String> lines = new ArrayList<>();
    ColumnDefaults defaults = ColumnDefaults.of(table.schema(), table.properties());
    for (Types.NestedField field : table.schema().columns()) {
      lines.add(column(table.properties(), field, defaults.describe(field)));
    }
    List<String> key = new ArrayList<>();
    for (SortField field : table.sortOrder().fields()) {
      if (table.schema().identifierFieldIds().contains(field.sourceId())) {
        key.add(SqlText.readable(table.schema().findColumnName(field.sourceId())));
      }
    }
    if (key.isEmpty()) {
      table.schema().identifierFieldNames().forEach(column -> key.add(SqlText.readable(column)));
    }
    if (!key.isEmpty()) {
      lines.add("  PRIMARY KEY (" + String.join(", ", key) + ")");
    }
    StringBuilder indexes = new StringBuilder();
    for (TableConstraint each : StoredConstraints.list(table)) {
      String label = SqlText.readable(each.name());
      String definition = each.definition(SqlText::readable);
      if (each.kind().isIndex()) {
        indexes.append(
            ";\nCREATE %sINDEX %s ON %s %s"
                .formatted(
                    each.kind().isUnique() ? "UNIQUE " : "", label, readable(name), definition));
      } else {
        lines.add("  CONSTRAINT " + label + " " + definition);
      }
    }
    return "CREATE TABLE "
        + readable(name)
        + " (\n"
        + String.join(",\n", lines)
        + "\n)"
        + clauses(table)
        + indexes;
  }

  /** Returns the CREATE statement of a dynamic table, given its TARGET_LAG and CLUSTER clauses. */
  public static String dynamicTable(
      TableIdentifier name, Table table, String schedule, String query) {
    return "CREATE DYNAMIC TABLE "
        + readable(name)
        + " "
        + schedule
        + clauses(table)
        + " AS\n"
        + query;
  }

  private static String clauses(Table table) {
    List<String> order = new ArrayList<>();
    for (SortField field : table.sortOrder().fields()) {
      if (!table.schema().identifierFieldIds().contains(field.sourceId())) {
        String column = SqlText.readable(table.schema().findColumnName(field.sourceId()));
        order.add(column + (field.direction() == SortDirection.DESC ? " DESC" : ""));
      }
    }
    StringBuilder text = new StringBuilder();
    if (table.spec().isPartitioned()) {
      text.append(" PARTITION BY (").append(partitioning(table)).append(')');
    }
    if (!order.isEmpty()) {
      text.append(" ORDER BY (").append(String.join(", ", order)).append(')');
    }
    return text.append(options(table)).toString();
  }

  private static String partitioning(Table table) {
    return table.spec().fields().stream()
        .filter(field -> !field.transform().isVoid())
        .map(
            field -> {
              String column = SqlText.readable(table.schema().findColumnName(field.sourceId()));
              Matcher transform = TRANSFORM.matcher(field.transform().toString());
              return field.transform().isIdentity() || !transform.matches()
                  ? column
                  : transform.group(1)
                      + "("
                      + (transform.group(2) == null ? "" : transform.group(2) + ", ")
                      + column
                      + ")";
            })
        .collect(Collectors.joining(", "));
  }

  private static String column(
      Map<String, String> properties, Types.NestedField field, @Nullable String defaultSql) {
    return "  "
        + SqlText.readable(field.name())
        + " "
        + ColumnTypes.declaration(field, properties)
        + (field.isRequired() ? " NOT NULL" : "")
        + (defaultSql == null
            ? ""
            : (Identity.find(defaultSql).isPresent() ? " " : " DEFAULT ") + defaultSql)
        + comment(field.doc());
  }

  private static String options(Table table) {
    Map<String, String> values = new TreeMap<>(ResettableOption.describe(table.properties()));
    OPTIONS.forEach(
        (property, option) -> {
          if (table.properties().containsKey(property)) {
            values.put(option, table.properties().get(property));
          }
        });
    TableOptions.retentionOption(table.properties())
        .ifPresent(option -> values.put(option.getKey(), option.getValue()));
    String options =
        values.entrySet().stream()
            .map(
                option ->
                    (option.getKey().contains(".")
                            ? SqlText.string(option.getKey())
                            : option.getKey())
                        + " = "
                        + SqlText.string(option.getValue()))
            .collect(Collectors.joining(", "));
    return " WITH (" + options + ")";
  }

  private static String readable(TableIdentifier name) {
    List<String> parts = new ArrayList<>();
    for (String level : name.namespace().levels()) {
      parts.add(SqlText.readable(level));
    }
    parts.add(SqlText.readable(name.name()));
    return String.join(".", parts);
  }
}
