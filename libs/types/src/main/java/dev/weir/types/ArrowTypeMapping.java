package dev.weir.types;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.sql.TypeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.vector.types.DateUnit;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.IntervalUnit;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.UnionMode;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Converts between SQL type names and Arrow fields. DuckDB's Arrow export loses type names (HUGEINT
 * becomes a decimal, UUID a string), so the name is carried in the field's metadata under Flight
 * SQL's key.
 */
public final class ArrowTypeMapping {
  /** Flight SQL's metadata key for a column's type name. */
  public static final String TYPE_NAME = "ARROW:FLIGHT:SQL:TYPE_NAME";

  /** Fixed name of a list's element field, which DuckDB names differently across releases. */
  private static final String LIST_ELEMENT = "element";

  private static final String EXTENSION_NAME = "ARROW:extension:name";
  private static final String EXTENSION_METADATA = "ARROW:extension:metadata";

  private ArrowTypeMapping() {}

  /**
   * Returns a field's SQL type: the name in its metadata, or else the equivalent of its Arrow type.
   */
  public static String nameOf(Field field) {
    String declared = field.getMetadata().get(TYPE_NAME);
    return declared != null ? declared : ArrowTypeNames.nameOf(field);
  }

  /** Returns the result columns of a schema. */
  public static List<ResultColumn> columnsOf(Schema schema) {
    List<ResultColumn> columns = new ArrayList<>();
    for (Field field : schema.getFields()) {
      columns.add(new ResultColumn(field.getName(), nameOf(field), field.isNullable()));
    }
    return columns;
  }

  /** Returns the Arrow schema with which a result with these columns is streamed. */
  public static Schema schemaOf(List<ResultColumn> columns) {
    List<Field> fields = new ArrayList<>();
    for (ResultColumn column : columns) {
      fields.add(fieldOf(column.name(), column.type()));
    }
    return new Schema(fields);
  }

  /**
   * Returns the Arrow field for a column. It is always nullable, because DuckDB does not report
   * non-null result columns.
   *
   * @param sqlType as printed by {@code DESCRIBE}; an unknown type maps to a string
   */
  public static Field fieldOf(String name, String sqlType) {
    return field(name, TypeName.parseLenient(sqlType), true);
  }

  /**
   * Returns the field as streamed to clients: with its SQL type name, without dictionary encoding,
   * and with instants in UTC regardless of the session's time zone.
   *
   * @param exported the field as exported by DuckDB
   * @param sqlType null if DuckDB reported no type name
   */
  public static Field published(Field exported, @Nullable TypeName sqlType) {
    return published(exported.getName(), exported, sqlType);
  }

  private static Field published(String name, Field exported, @Nullable TypeName sqlType) {
    ArrowType type = exported.getType();
    if (exported.getDictionary() != null) {
      type = ArrowType.Utf8.INSTANCE;
    } else if (type instanceof ArrowType.Timestamp instant && instant.getTimezone() != null) {
      type = new ArrowType.Timestamp(instant.getUnit(), "UTC");
    }
    List<Field> children = new ArrayList<>();
    for (int i = 0; i < exported.getChildren().size(); i++) {
      Field child = exported.getChildren().get(i);
      String childName = isList(type) ? LIST_ELEMENT : child.getName();
      children.add(published(childName, child, child(exported, sqlType, i)));
    }
    Map<String, String> metadata = new HashMap<>(exported.getMetadata());
    if ("arrow.opaque".equals(metadata.get(EXTENSION_NAME))) {
      // The extension type duplicates the type name, and some clients reject it.
      metadata.remove(EXTENSION_NAME);
      metadata.remove(EXTENSION_METADATA);
    }
    if (sqlType != null) {
      metadata.put(TYPE_NAME, sqlType.name());
    }
    return new Field(name, new FieldType(exported.isNullable(), type, null, metadata), children);
  }

  private static boolean isList(ArrowType type) {
    return type instanceof ArrowType.List || type instanceof ArrowType.FixedSizeList;
  }

  private static @Nullable TypeName child(Field parent, @Nullable TypeName type, int index) {
    if (type == null) {
      return null;
    }
    if (type.kind().equals("MAP") && parent.getType() instanceof ArrowType.Map) {
      // Arrow represents a map as a list of key-value structs. That struct has no SQL type of its
      // own, so one is built from the map's key and value types.
      return new TypeName("STRUCT", "STRUCT", List.of(), type.members());
    }
    return index < type.members().size() ? type.member(index) : null;
  }

  private static Field field(String name, TypeName type, boolean nullable) {
    List<Field> children =
        switch (type.kind()) {
          case "LIST", "ARRAY" -> List.of(field(LIST_ELEMENT, type.member(0), true));
          case "MAP" -> List.of(entries(type));
          case "STRUCT", "UNION" -> members(type);
          default -> List.of();
        };
    return new Field(
        name,
        new FieldType(nullable, arrowType(type), null, Map.of(TYPE_NAME, type.name())),
        children);
  }

  private static Field entries(TypeName map) {
    return new Field(
        "entries",
        new FieldType(false, ArrowType.Struct.INSTANCE, null, Map.of(TYPE_NAME, "STRUCT")),
        List.of(field("key", map.member(0), false), field("value", map.member(1), true)));
  }

  private static List<Field> members(TypeName type) {
    List<Field> fields = new ArrayList<>();
    for (TypeName.Member member : type.members()) {
      fields.add(field(member.name(), member.type(), true));
    }
    return fields;
  }

  private static ArrowType arrowType(TypeName type) {
    return switch (type.kind()) {
      case "TINYINT" -> new ArrowType.Int(8, true);
      case "SMALLINT" -> new ArrowType.Int(16, true);
      case "INTEGER" -> new ArrowType.Int(32, true);
      case "BIGINT" -> new ArrowType.Int(64, true);
      case "UTINYINT" -> new ArrowType.Int(8, false);
      case "USMALLINT" -> new ArrowType.Int(16, false);
      case "UINTEGER" -> new ArrowType.Int(32, false);
      case "UBIGINT" -> new ArrowType.Int(64, false);
      case "HUGEINT", "UHUGEINT" -> new ArrowType.Decimal(38, 0, 128);
      case "DECIMAL" ->
          type.numbers().size() == 2
              ? new ArrowType.Decimal(type.numbers().get(0), type.numbers().get(1), 128)
              : new ArrowType.Decimal(18, 3, 128);
      case "FLOAT" -> new ArrowType.FloatingPoint(FloatingPointPrecision.SINGLE);
      case "DOUBLE" -> new ArrowType.FloatingPoint(FloatingPointPrecision.DOUBLE);
      case "BOOLEAN" -> ArrowType.Bool.INSTANCE;
      case "DATE" -> new ArrowType.Date(DateUnit.DAY);
      case "TIME", "TIME WITH TIME ZONE" -> new ArrowType.Time(TimeUnit.MICROSECOND, 64);
      case "TIME_NS" -> new ArrowType.Time(TimeUnit.NANOSECOND, 64);
      case "TIMESTAMP" -> new ArrowType.Timestamp(TimeUnit.MICROSECOND, null);
      case "TIMESTAMP_S" -> new ArrowType.Timestamp(TimeUnit.SECOND, null);
      case "TIMESTAMP_MS" -> new ArrowType.Timestamp(TimeUnit.MILLISECOND, null);
      case "TIMESTAMP_NS" -> new ArrowType.Timestamp(TimeUnit.NANOSECOND, null);
      case "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ" ->
          new ArrowType.Timestamp(TimeUnit.MICROSECOND, "UTC");
      case "INTERVAL" -> new ArrowType.Interval(IntervalUnit.MONTH_DAY_NANO);
      case "BLOB", "BIT", "BIGNUM", "GEOMETRY" -> ArrowType.Binary.INSTANCE;
      case "NULL" -> ArrowType.Null.INSTANCE;
      case "LIST" -> ArrowType.List.INSTANCE;
      case "ARRAY" -> new ArrowType.FixedSizeList(type.numbers().getFirst());
      case "MAP" -> new ArrowType.Map(false);
      case "STRUCT" -> ArrowType.Struct.INSTANCE;
      case "UNION" -> new ArrowType.Union(UnionMode.Sparse, unionTypeIds(type));
      default -> ArrowType.Utf8.INSTANCE;
    };
  }

  private static int[] unionTypeIds(TypeName type) {
    int[] ids = new int[type.members().size()];
    for (int i = 0; i < ids.length; i++) {
      ids[i] = i;
    }
    return ids;
  }
}
