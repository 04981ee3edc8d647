package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.resolve.DistinctColumns;
import dev.weir.engine.execution.scan.FieldMapping;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlText;
import dev.weir.types.ColumnTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortDirection;
import org.apache.iceberg.SortField;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.PropertyUtil;

/**
 * Describes how a table's data files are written. Immutable.
 *
 * @param schema the table's current schema
 * @param partitioning the partition spec; each file holds rows of one partition
 * @param keyColumns the primary key columns in order; empty for a table without a key
 * @param orderBy the ORDER BY terms of every file; empty for no sorting. The key comes first,
 *     unless another engine has set the sort order.
 * @param fileBytes the target file size
 * @param rowGroupRows the number of rows per row group
 * @param pageVersion the Parquet data page version, {@code V1} or {@code V2}
 * @param defaults the default expressions of the columns
 * @param types the logical types of the columns
 */
public record TableLayout(
    Schema schema,
    PartitionSpec partitioning,
    List<String> keyColumns,
    List<String> orderBy,
    long fileBytes,
    int rowGroupRows,
    String pageVersion,
    ColumnDefaults defaults,
    ColumnTypes types) {
  /** The table property for the number of rows per row group. */
  static final String ROW_GROUP_ROWS = "weir.row-group-rows";

  /** Iceberg's table property for the data page version; defaults to {@code v1}. */
  static final String PAGE_VERSION = "write.parquet.page-version";

  public static final int ROW_GROUP_ROWS_DEFAULT = 122_880;
  static final long FILE_BYTES_DEFAULT = 500_000_000L;

  /** Creates a layout without column defaults. */
  public TableLayout(
      Schema schema,
      PartitionSpec partitioning,
      List<String> keyColumns,
      List<String> orderBy,
      long fileBytes,
      int rowGroupRows,
      String pageVersion) {
    this(
        schema,
        partitioning,
        keyColumns,
        orderBy,
        fileBytes,
        rowGroupRows,
        pageVersion,
        ColumnDefaults.NONE,
        ColumnTypes.NONE);
  }

  /**
   * @throws WeirException STATEMENT_NOT_SUPPORTED if Weir can only read the table: its column names
   *     differ only in case, or it has nanosecond timestamps
   */
  public static TableLayout of(Table table) {
    DistinctColumns.require(table.name(), table.schema());
    requireMicroseconds(table);
    Map<String, String> properties = table.properties();
    return new TableLayout(
        table.schema(),
        table.spec(),
        keyColumns(table.schema(), table.sortOrder()),
        orderBy(table.schema(), table.sortOrder()),
        PropertyUtil.propertyAsLong(
            properties, TableProperties.WRITE_TARGET_FILE_SIZE_BYTES, FILE_BYTES_DEFAULT),
        PropertyUtil.propertyAsInt(properties, ROW_GROUP_ROWS, ROW_GROUP_ROWS_DEFAULT),
        properties.getOrDefault(PAGE_VERSION, "v1").equalsIgnoreCase("v2") ? "V2" : "V1",
        ColumnDefaults.of(table.schema(), properties),
        ColumnTypes.of(table));
  }

  private static void requireMicroseconds(Table table) {
    Type nanoseconds =
        TypeUtil.find(table.schema(), type -> type.typeId() == Type.TypeID.TIMESTAMP_NANO);
    if (nanoseconds != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot write to a table with nanosecond timestamps: Weir would truncate them"
              + " to microseconds",
          "Write to the table with the engine that created it, or copy it: CREATE TABLE … AS SELECT.");
    }
  }

  /**
   * Returns the layout for rewriting existing rows, which adds the row lineage columns if the table
   * supports them.
   */
  public TableLayout withRowLineage(Table table) {
    return TableUtil.supportsRowLineage(table)
        ? new TableLayout(
            MetadataColumns.schemaWithRowLineage(schema),
            partitioning,
            keyColumns,
            orderBy,
            fileBytes,
            rowGroupRows,
            pageVersion,
            defaults,
            types)
        : this;
  }

  /**
   * Returns the primary key. Iceberg stores it as a set, so its order is that of the sort order.
   */
  public static List<String> keyColumns(Schema schema, SortOrder order) {
    Set<Integer> ids = schema.identifierFieldIds();
    List<String> columns = new ArrayList<>();
    for (SortField field : order.fields()) {
      String name = schema.findColumnName(field.sourceId());
      if (ids.contains(field.sourceId()) && !columns.contains(name)) {
        columns.add(name);
      }
    }
    for (Types.NestedField field : schema.columns()) {
      if (ids.contains(field.fieldId()) && !columns.contains(field.name())) {
        columns.add(field.name());
      }
    }
    return List.copyOf(columns);
  }

  /**
   * Returns whether rows sorted by these terms have the table's sort order. Weir sorts by no
   * transform, which another engine can declare.
   */
  public static boolean satisfiesSortOrder(List<String> terms, Table table) {
    return table.sortOrder().fields().stream().allMatch(field -> field.transform().isIdentity())
        && terms.equals(orderBy(table.schema(), table.sortOrder()));
  }

  private static List<String> orderBy(Schema schema, SortOrder order) {
    List<String> terms = new ArrayList<>();
    for (SortField field : order.fields()) {
      if (!field.transform().isIdentity()) {
        break;
      }
      String direction = field.direction() == SortDirection.ASC ? "ASC" : "DESC";
      String nulls = field.nullOrder().name().replace('_', ' ');
      terms.add(
          SqlText.name(schema.findColumnName(field.sourceId())) + " " + direction + " " + nulls);
    }
    if (terms.isEmpty()) {
      keyColumns(schema, order).forEach(column -> terms.add(SqlText.name(column)));
    }
    return List.copyOf(terms);
  }

  /** Returns the column with this name, falling back to a case-insensitive match. */
  Optional<Types.NestedField> find(String name) {
    Types.NestedField exact = schema.asStruct().field(name);
    return exact != null
        ? Optional.of(exact)
        : schema.columns().stream().filter(f -> f.name().equalsIgnoreCase(name)).findFirst();
  }

  /**
   * Returns the column with this name.
   *
   * @throws WeirException COLUMN_NOT_FOUND, with the closest name as a hint
   */
  public Types.NestedField column(String name) {
    return find(name)
        .orElseThrow(
            () ->
                NearestName.unknownColumn(
                    name, schema.columns().stream().map(Types.NestedField::name).toList()));
  }

  /**
   * Returns the columns that identify a row: the primary key, or all columns if there is none.
   * Identical rows are interchangeable, so a statement only needs to change the right number of
   * them.
   */
  public List<String> identityColumns() {
    return keyColumns.isEmpty()
        ? schema.columns().stream().map(Types.NestedField::name).toList()
        : keyColumns;
  }

  /** Returns the identity and SERIAL columns. */
  public List<Types.NestedField> numberedColumns() {
    return schema.columns().stream()
        .filter(field -> defaults.findIdentity(field).isPresent())
        .toList();
  }

  /** Rejects a statement's value for a column that is GENERATED ALWAYS. */
  public void requireAssignable(String column) {
    if (defaults.findIdentity(column(column)).filter(Identity::always).isPresent()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the column " + column + " is GENERATED ALWAYS, so it cannot be given a value",
          "Omit the column, or declare it GENERATED BY DEFAULT.");
    }
  }

  public boolean isKey(Types.NestedField field) {
    return schema.identifierFieldIds().contains(field.fieldId());
  }

  /**
   * Returns the SQL for the value of a column that a new row omits: its default, or NULL. The
   * caller casts it to the column's type. It may be volatile, as {@code uuid()} is. The NULL of an
   * identity column is replaced once the rows have been counted.
   *
   * @throws WeirException if the stored default is invalid
   */
  public String defaultSql(Types.NestedField field) {
    if (defaults.findIdentity(field).isPresent()) {
      return "NULL";
    }
    String expression = defaults.find(field);
    return expression == null
        ? FieldMapping.writeDefault(field)
        : DefaultExpressions.sql(field.name(), field.type(), types.find(field), expression);
  }
}
