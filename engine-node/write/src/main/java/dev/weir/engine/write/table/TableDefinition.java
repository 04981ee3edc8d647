package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.command.TableCommand.PartitionColumn;
import dev.weir.engine.analyzer.command.TableCommand.SortColumn;
import dev.weir.engine.analyzer.command.TableCommand.TableClauses;
import dev.weir.sql.Identity;
import dev.weir.sql.TableConstraint;
import dev.weir.storage.iceberg.RowExpiration;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.ColumnTypes;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.NullOrder;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a table to create. Immutable.
 *
 * @param schema the schema, with the primary key, if any, as its identifier fields
 * @param partitioning the partition spec
 * @param sortOrder the primary key, followed by the statement's ORDER BY columns
 * @param properties the Iceberg table properties
 * @param defaults the validated default expressions, by column name
 * @param resets the properties that a replaced table must not retain
 * @param types the logical types, by the field IDs of {@code schema}
 * @param constraints the validated constraints and indexes
 */
public record TableDefinition(
    Schema schema,
    PartitionSpec partitioning,
    SortOrder sortOrder,
    Map<String, String> properties,
    Map<String, String> defaults,
    Set<String> resets,
    ColumnTypes types,
    List<TableConstraint> constraints) {
  /** Maximum number of columns in a table. */
  public static final int COLUMNS_MAX = 2_000;

  /** A column that has no field ID yet. {@code comment} may be null. */
  private record Column(String name, Type type, boolean required, @Nullable String comment) {}

  /** Returns the definition given by a CREATE TABLE statement. */
  public static TableDefinition declared(List<ColumnDefinition> columns, TableClauses clauses) {
    requireCount(columns.size());
    AtomicInteger ids = new AtomicInteger(columns.size());
    List<Column> typed = new ArrayList<>();
    Map<String, String> defaults = new HashMap<>();
    for (ColumnDefinition column : columns) {
      Type type = IcebergTypeMapping.declared(column.name(), column.type(), ids);
      typed.add(new Column(column.name(), type, column.required(), column.comment()));
      String expression = column.defaultSql();
      if (expression != null) {
        boolean integer = type.typeId() == TypeID.INTEGER || type.typeId() == TypeID.LONG;
        if (!integer || Identity.find(expression).isEmpty()) {
          DefaultExpressions.require(
              column.name(), type, LogicalType.declared(column.type()), expression);
        }
        defaults.put(column.name(), expression);
      }
    }
    return of(
        typed,
        clauses,
        defaults,
        ColumnTypes.declared(columns.stream().map(ColumnDefinition::type).toList()));
  }

  /**
   * Derives a definition from the columns of a query or file.
   *
   * @param columns the names and types as reported by DuckDB's DESCRIBE
   */
  public static TableDefinition derived(
      List<Map.Entry<String, String>> columns, TableClauses clauses) {
    requireCount(columns.size());
    AtomicInteger ids = new AtomicInteger(columns.size());
    List<Column> typed = new ArrayList<>();
    for (Map.Entry<String, String> column : columns) {
      Type type = IcebergTypeMapping.derived(column.getKey(), column.getValue(), ids);
      typed.add(new Column(column.getKey(), type, false, null));
    }
    return of(
        typed,
        clauses,
        Map.of(),
        ColumnTypes.derived(columns.stream().map(Map.Entry::getValue).toList()));
  }

  /** Returns this definition for replacing a table, whose format version cannot be lowered. */
  public TableDefinition replacing(int formatVersion) {
    Map<String, String> all = new HashMap<>(properties);
    String version =
        all.computeIfAbsent(
            TableProperties.FORMAT_VERSION, _ -> Integer.toString(Math.max(2, formatVersion)));
    if (Integer.parseInt(version) < formatVersion) {
      throw TableOptions.invalidValue(
          "format_version",
          version,
          "The table has format version "
              + formatVersion
              + ". Omit the option, or create another table.");
    }
    return new TableDefinition(
        schema, partitioning, sortOrder, all, defaults, resets, types, constraints);
  }

  /** Returns this definition with the constraints that a statement declares for the named table. */
  public TableDefinition withConstraints(String table, List<TableConstraint> declared) {
    return new TableDefinition(
        schema,
        partitioning,
        sortOrder,
        properties,
        defaults,
        resets,
        types,
        ConstraintDefinitions.add(table, schema, types, constraints, declared));
  }

  /**
   * @throws WeirException TOO_MANY_COLUMNS
   */
  public static void requireCount(int count) {
    if (count > COLUMNS_MAX) {
      throw new WeirException(
          ErrorCode.TOO_MANY_COLUMNS,
          String.format(
              Locale.ROOT,
              "%,d columns exceed the limit of %,d for a table or view",
              count,
              COLUMNS_MAX),
          "Group related columns in a STRUCT, or split the table.");
    }
  }

  private static TableDefinition of(
      List<Column> columns, TableClauses clauses, Map<String, String> defaults, ColumnTypes types) {
    requireDistinct(columns.stream().map(Column::name).toList());
    List<String> key = exactNames(clauses.primaryKey(), columns, "the primary key");
    List<Types.NestedField> fields = new ArrayList<>();
    Set<Integer> keyIds = new HashSet<>();
    int id = 0;
    for (Column column : columns) {
      id++;
      boolean isKey = key.contains(column.name());
      if (isKey) {
        requireKeyType(column.name(), column.type(), types.byFieldId().get(id));
        keyIds.add(id);
      }
      fields.add(
          isKey || column.required()
              ? Types.NestedField.required(id, column.name(), column.type(), column.comment())
              : Types.NestedField.optional(id, column.name(), column.type(), column.comment()));
    }
    Schema schema = new Schema(fields, keyIds);
    var unused = RowExpiration.of(schema, TableOptions.properties(clauses));
    var unusedVersion = StreamOptions.versionColumn(schema, TableOptions.properties(clauses));
    return new TableDefinition(
        schema,
        partitioning(schema, clauses, columns),
        sortOrder(schema, key, clauses, columns),
        TableOptions.properties(clauses),
        Map.copyOf(defaults),
        ResettableOption.resets(clauses.options()),
        types,
        List.of());
  }

  /**
   * @throws WeirException ALREADY_EXISTS if two column names are equal, ignoring case
   */
  public static void requireDistinct(List<String> columns) {
    Map<String, String> seen = new HashMap<>();
    for (String column : columns) {
      String before = seen.put(column.toLowerCase(Locale.ROOT), column);
      if (before != null) {
        throw new WeirException(
            ErrorCode.ALREADY_EXISTS,
            "the column " + column + " appears twice",
            before.equals(column)
                ? "Give each column a unique name: SELECT a AS x, b AS y."
                : "Column names are case-insensitive: rename " + before + " or " + column + ".");
      }
    }
  }

  /** Checks that a column of this type can be part of a primary key. */
  public static void requireKeyType(String column, Type type, @Nullable LogicalType logical) {
    if (!type.isPrimitiveType()
        || type.typeId() == TypeID.FLOAT
        || type.typeId() == TypeID.DOUBLE
        || (logical != null && !logical.hasStoredEquality())) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "the column "
              + column
              + " is "
              + (logical == null ? SqlTypeNames.of(type) : logical.name())
              + ", which cannot be part of a primary key",
          "Use a key of an integer, decimal, string, date, time, timestamp, UUID, "
              + "BOOLEAN or BLOB type.");
    }
  }

  private static List<String> exactNames(List<String> names, List<Column> columns, String clause) {
    List<String> exact = new ArrayList<>();
    for (String name : names) {
      String found =
          columns.stream()
              .map(Column::name)
              .filter(column -> column.equalsIgnoreCase(name))
              .findFirst()
              .orElseThrow(() -> unknown(name, columns, clause));
      if (exact.contains(found)) {
        throw new WeirException(
            ErrorCode.ALREADY_EXISTS, clause + " lists the column " + found + " twice");
      }
      exact.add(found);
    }
    return exact;
  }

  private static WeirException unknown(String name, List<Column> columns, String clause) {
    List<String> names = columns.stream().map(Column::name).toList();
    return new WeirException(
        ErrorCode.COLUMN_NOT_FOUND,
        clause + " refers to the column " + name + ", which the table does not have",
        NearestName.of(name, names).map(nearest -> "Did you mean " + nearest + "?").orElse(null));
  }

  private static PartitionSpec partitioning(
      Schema schema, TableClauses clauses, List<Column> columns) {
    PartitionSpec.Builder spec = PartitionSpec.builderFor(schema);
    for (PartitionColumn column : clauses.partitioning()) {
      String name = exactNames(List.of(column.name()), columns, "PARTITION BY").getFirst();
      try {
        switch (column.transform()) {
          case IDENTITY -> spec.identity(name);
          case YEAR -> spec.year(name);
          case MONTH -> spec.month(name);
          case DAY -> spec.day(name);
          case HOUR -> spec.hour(name);
          case BUCKET -> spec.bucket(name, column.width());
          case TRUNCATE -> spec.truncate(name, column.width());
        }
        spec.build();
      } catch (IllegalArgumentException | ValidationException invalid) {
        throw new WeirException(
            ErrorCode.TYPE_MISMATCH,
            "the table cannot be partitioned by "
                + column.transform().name().toLowerCase(Locale.ROOT)
                + " of "
                + name
                + ", which is "
                + SqlTypeNames.of(schema.findType(name))
                + ": "
                + invalid.getMessage(),
            "Use year, month or day for dates and timestamps, and hour only for "
                + "timestamps. Use only one transform per column.",
            invalid);
      }
    }
    return spec.build();
  }

  private static SortOrder sortOrder(
      Schema schema, List<String> key, TableClauses clauses, List<Column> columns) {
    SortOrder.Builder order = SortOrder.builderFor(schema);
    key.forEach(column -> order.asc(column, NullOrder.NULLS_FIRST));
    for (SortColumn column : clauses.sortOrder()) {
      String name = exactNames(List.of(column.name()), columns, "ORDER BY").getFirst();
      if (key.contains(name)) {
        continue;
      }
      if (column.descending()) {
        order.desc(name, NullOrder.NULLS_FIRST);
      } else {
        order.asc(name, NullOrder.NULLS_LAST);
      }
    }
    return order.build();
  }
}
