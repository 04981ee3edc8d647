package dev.weir.apply.table;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.table.Column;
import dev.weir.crds.table.DynamicSpec;
import dev.weir.crds.table.PartitionTransform;
import dev.weir.crds.table.SortDirection;
import dev.weir.crds.table.SortField;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableSpec;
import dev.weir.crds.table.TableStatus;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The statements that bring a table in line with its spec. Only changes that lose no data are
 * planned, and planning has no side effects.
 *
 * @param statements the statements in execution order; empty if the table is up to date
 * @param problems reasons why the change is rejected; if there are any, there are no statements
 */
public record TablePlan(List<String> statements, List<String> problems) {

  /**
   * Plans the changes for a table.
   *
   * @param stored the catalog's description of the table; null if the table does not exist
   */
  public static TablePlan of(Table table, @Nullable JsonNode stored) {
    Optional<String> moved = checkNotRenamed(table);
    if (moved.isPresent()) {
      return new TablePlan(List.of(), List.of(moved.get()));
    }
    List<String> unknownTypes =
        table.getSpec().columns().stream()
            .filter(column -> !TypeNames.isComparable(column.type()))
            .map(
                column ->
                    "column %s cannot have the type %s; declare a built-in type, such as BIGINT, VARCHAR or ENUM('a', 'b')"
                        .formatted(column.name(), column.type()))
            .toList();
    if (!unknownTypes.isEmpty()) {
      return new TablePlan(List.of(), unknownTypes);
    }
    return stored == null ? create(table, false) : change(table, stored);
  }

  /** Returns {@code namespace.table}, as reported in the status. */
  public static String fullName(Table table) {
    return table.getSpec().namespace() + "." + name(table);
  }

  /**
   * Returns a problem if the table's name or namespace changed. On Kubernetes a CEL rule rejects
   * this first; this check covers standalone mode.
   */
  private static Optional<String> checkNotRenamed(Table table) {
    String old = appliedName(table);
    return old.equals(fullName(table))
        ? Optional.empty()
        : Optional.of(
            "table "
                + old
                + " cannot be renamed to "
                + fullName(table)
                + ", because its data would not be moved: restore namespace and tableName, or"
                + " create another Table");
  }

  /** Like {@link #fullName}, but ignores a change of the name, which is rejected. */
  public static String appliedName(Table table) {
    TableStatus before = table.getStatus();
    String applied = before == null || before.uuid() == null ? null : before.table();
    return applied == null ? fullName(table) : applied;
  }

  /** Returns {@code "namespace"."table"}. */
  public static String quotedName(Table table) {
    return SqlText.name(table.getSpec().namespace()) + "." + SqlText.name(name(table));
  }

  /** Returns the table name without its namespace. */
  public static String name(Table table) {
    String name = table.getSpec().tableName();
    return name == null ? table.getMetadata().getName() : name;
  }

  /**
   * @param replace whether to replace an existing dynamic table
   */
  public static TablePlan create(Table table, boolean replace) {
    TableSpec spec = table.getSpec();
    List<String> statements = new ArrayList<>();
    if (!spec.namespace().equals(ApiGroup.DEFAULT_NAMESPACE)) {
      statements.add("CREATE NAMESPACE IF NOT EXISTS " + SqlText.name(spec.namespace()));
    }
    DynamicSpec dynamic = spec.dynamic();
    StringBuilder sql =
        new StringBuilder(
            dynamic == null ? header(table) : DynamicTablePlan.header(table, dynamic, replace));
    if (!spec.partitioning().isEmpty()) {
      sql.append("\nPARTITION BY (").append(partitioning(spec, SqlText::name)).append(")");
    }
    if (!spec.sortOrder().isEmpty()) {
      List<String> fields = spec.sortOrder().stream().map(TablePlan::sortField).toList();
      sql.append("\nORDER BY (").append(String.join(", ", fields)).append(")");
    }
    sql.append("\nWITH ").append(TableSettings.toSql(TableSettings.of(spec)));
    if (spec.description() != null) {
      sql.append("\nCOMMENT ").append(SqlText.string(spec.description()));
    }
    if (dynamic != null) {
      sql.append("\nAS ").append(DynamicTablePlan.query(dynamic));
    }
    statements.add(sql.toString());
    return new TablePlan(statements, List.of());
  }

  /** Returns the start of the CREATE statement, up to the table's layout. */
  private static String header(Table table) {
    TableSpec spec = table.getSpec();
    StringBuilder sql = new StringBuilder("CREATE TABLE IF NOT EXISTS ").append(quotedName(table));
    sql.append(" (\n");
    List<String> lines = new ArrayList<>();
    spec.columns()
        .forEach(
            column -> lines.add("  " + ColumnPlan.definition(column, isRequired(spec, column))));
    if (!spec.primaryKey().isEmpty()) {
      lines.add("  PRIMARY KEY (" + names(spec.primaryKey()) + ")");
    }
    return sql.append(String.join(",\n", lines)).append("\n)").toString();
  }

  /** A dynamic table is derived from its sources, so replacing it loses no data. */
  private static TablePlan changeDynamic(Table table, DynamicSpec dynamic, JsonNode stored) {
    List<String> layoutChanges = new ArrayList<>();
    checkKeyAndOrder(table.getSpec(), stored, layoutChanges);
    if (!layoutChanges.isEmpty()
        || !stored.path("dynamic").path("query").asText().equals(DynamicTablePlan.query(dynamic))) {
      return create(table, true);
    }
    List<String> statements =
        new ArrayList<>(DynamicTablePlan.alter(table, dynamic, stored.path("dynamic")));
    set(table, TableSettings.changed(table.getSpec(), stored)).ifPresent(statements::add);
    return new TablePlan(statements, List.of());
  }

  private static TablePlan change(Table table, JsonNode stored) {
    TableSpec spec = table.getSpec();
    List<String> statements = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    if (!stored.path("kind").asText("TABLE").equals("TABLE")) {
      return new TablePlan(
          List.of(), List.of("a view with the table's name exists; drop or rename the view"));
    }
    if (stored.path("dynamic").isObject() != (spec.dynamic() != null)) {
      String kind = spec.dynamic() == null ? "a dynamic table" : "an ordinary table";
      return new TablePlan(
          List.of(),
          List.of(kind + " with this name exists; drop or rename it, or choose another tableName"));
    }
    if (spec.dynamic() != null) {
      return changeDynamic(table, spec.dynamic(), stored);
    }
    Map<String, JsonNode> present = new HashMap<>();
    stored
        .path("columns")
        .forEach(column -> present.put(key(column.path("name").asText()), column));
    for (Column column : spec.columns()) {
      JsonNode existing = present.remove(key(column.name()));
      ColumnPlan plan = new ColumnPlan(quotedName(table), column, isRequired(spec, column));
      if (existing == null) {
        plan.add(statements, problems);
      } else {
        plan.change(existing, stored.path("properties"), statements, problems);
      }
    }
    for (String removed : new TreeSet<>(present.keySet())) {
      String name = present.get(removed).path("name").asText();
      problems.add(
          "column "
              + name
              + " is in the table but not in the spec, and dropping it would lose its data: "
              + "run ALTER TABLE … DROP COLUMN manually, or add it back to the spec");
    }
    checkKeyAndOrder(spec, stored, problems);
    set(table, TableSettings.changed(spec, stored)).ifPresent(statements::add);
    return problems.isEmpty()
        ? new TablePlan(statements, List.of())
        : new TablePlan(List.of(), problems);
  }

  /**
   * Returns the statement that marks a table as no longer managed by a Table resource, for use when
   * the resource is deleted. Empty if the table is already unmanaged.
   */
  public static Optional<String> release(Table table, JsonNode stored) {
    return set(table, TableSettings.released(stored));
  }

  private static Optional<String> set(Table table, List<TableSettings> settings) {
    return settings.isEmpty()
        ? Optional.empty()
        : Optional.of("ALTER TABLE " + quotedName(table) + " SET " + TableSettings.toSql(settings));
  }

  private static void checkKeyAndOrder(TableSpec spec, JsonNode stored, List<String> problems) {
    List<String> key = stored.path("primaryKey").valueStream().map(JsonNode::asText).toList();
    if (!lower(key).equals(lower(spec.primaryKey()))) {
      problems.add(
          "the primary key is ("
              + String.join(", ", key)
              + ") and cannot be changed; create a new table and copy the rows");
    }
    List<String> order = stored.path("sortOrder").valueStream().map(JsonNode::asText).toList();
    List<String> desired =
        spec.sortOrder().stream()
            .map(
                field ->
                    field.column()
                        + (field.direction() == SortDirection.ASCENDING ? " ASC" : " DESC"))
            .toList();
    String partitions =
        stored.path("partitioning").valueStream().map(JsonNode::asText).collect(joining(", "));
    if (stored.has("partitioning")
        && !key(partitions).equals(key(partitioning(spec, column -> column)))) {
      problems.add(
          "the table is partitioned by ("
              + partitions
              + "), which cannot be changed yet; create a new table and copy the rows");
    }
    // A table is sorted by its primary key first, which the spec need not repeat.
    List<String> afterKey =
        Stream.concat(spec.primaryKey().stream().map(column -> column + " ASC"), desired.stream())
            .toList();
    if (!desired.isEmpty()
        && stored.has("sortOrder")
        && !lower(order).equals(lower(desired))
        && !lower(order).equals(lower(afterKey))) {
      problems.add(
          "the sort order is ("
              + String.join(", ", order)
              + "), which cannot be changed yet; a table that Weir creates is sorted by its primary key first");
    }
  }

  private static boolean isRequired(TableSpec spec, Column column) {
    return !column.nullable() || lower(spec.primaryKey()).contains(key(column.name()));
  }

  /**
   * Formats the partitioning as SQL and the catalog do, such as {@code day(at), bucket(16, id)}.
   */
  private static String partitioning(TableSpec spec, UnaryOperator<String> name) {
    return spec.partitioning().stream()
        .map(
            field -> {
              String column = name.apply(field.column());
              return field.transform() == PartitionTransform.IDENTITY
                  ? column
                  : field.transform().name().toLowerCase(Locale.ROOT)
                      + "("
                      + (field.width() == null ? "" : field.width() + ", ")
                      + column
                      + ")";
            })
        .collect(joining(", "));
  }

  private static String sortField(SortField field) {
    return SqlText.name(field.column())
        + (field.direction() == SortDirection.DESCENDING ? " DESC" : "");
  }

  private static String names(List<String> columns) {
    return String.join(", ", columns.stream().map(SqlText::name).toList());
  }

  private static List<String> lower(List<String> names) {
    return names.stream().map(TablePlan::key).toList();
  }

  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
