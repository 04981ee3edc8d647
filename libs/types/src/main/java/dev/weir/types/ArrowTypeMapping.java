package dev.weir.types;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.FieldType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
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
  private static final int DECIMAL_BITS = 128;

  private ArrowTypeMapping() {}

  /**
   * Returns a field's SQL type: the name in its metadata, or else the equivalent of its Arrow type.
   */
  public static String nameOf(Field field) {
    String declared = field.getMetadata().get(TYPE_NAME);
    return declared != null ? declared : deriveName(field);
  }

  /** Returns the type of a result's field. A name that contradicts the Arrow type is ignored. */
  public static SqlType typeOf(Field field) {
    SqlType named = SqlType.of(field.getMetadata().getOrDefault(TYPE_NAME, SqlType.UNKNOWN.name()));
    return named != SqlType.UNKNOWN && named.arrow().getTypeID() == field.getType().getTypeID()
        ? named
        : deriveType(field.getType());
  }

  private static SqlType deriveType(ArrowType arrow) {
    if (TimeScale.isZoned(arrow)) {
      return SqlType.TIMESTAMPTZ;
    }
    List<SqlType> similar =
        Stream.of(SqlType.values())
            .filter(type -> type.arrow().getTypeID() == arrow.getTypeID())
            .toList();
    return similar.stream()
        .filter(type -> type == SqlType.DECIMAL || type.arrow().equals(arrow))
        .findFirst()
        .orElse(similar.isEmpty() ? SqlType.UNKNOWN : similar.getFirst());
  }

  private static String deriveName(Field field) {
    String name = deriveType(field.getType()).sqlName();
    List<Field> children = field.getChildren();
    return switch (field.getType()) {
      case ArrowType.Decimal decimal ->
          name + "(" + decimal.getPrecision() + "," + decimal.getScale() + ")";
      case ArrowType.List _ -> nameOf(children.getFirst()) + "[]";
      case ArrowType.FixedSizeList array ->
          nameOf(children.getFirst()) + "[" + array.getListSize() + "]";
      case ArrowType.Map _ ->
          children.getFirst().getChildren().stream()
              .map(ArrowTypeMapping::nameOf)
              .collect(Collectors.joining(", ", name + "(", ")"));
      case ArrowType.Struct _, ArrowType.Union _ ->
          children.stream()
              .map(member -> SqlText.name(member.getName()) + " " + nameOf(member))
              .collect(Collectors.joining(", ", name + "(", ")"));
      default -> name;
    };
  }

  /** Returns the result columns of a schema. */
  public static List<ResultColumn> columnsOf(Schema schema) {
    List<ResultColumn> columns = new ArrayList<>();
    for (Field field : schema.getFields()) {
      columns.add(new ResultColumn(field.getName(), nameOf(field), field.isNullable()));
    }
    return columns;
  }

  /** Returns a warning for each column whose Arrow type omits a part of its values. */
  public static List<String> warningsOf(List<ResultColumn> columns) {
    String warning = "The times in column %s lose their UTC offset. Cast the column to VARCHAR.";
    return columns.stream()
        .filter(column -> column.type().contains(SqlType.TIMETZ.sqlName()))
        .filter(column -> SqlType.TIMETZ.occursIn(TypeName.parseLenient(column.type())))
        .map(column -> warning.formatted(column.name()))
        .toList();
  }

  /** Returns the Arrow schema with which a result with these columns is streamed. */
  public static Schema schemaOf(List<ResultColumn> columns) {
    return new Schema(columns.stream().map(each -> fieldOf(each.name(), each.type())).toList());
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
    boolean isList = type instanceof ArrowType.List || type instanceof ArrowType.FixedSizeList;
    List<Field> children = new ArrayList<>();
    for (int i = 0; i < exported.getChildren().size(); i++) {
      Field child = exported.getChildren().get(i);
      String childName = isList ? LIST_ELEMENT : child.getName();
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

  /**
   * Returns a result's field as DuckDB must import it. Without an extension type, it would take a
   * BIT or BIGNUM for a BLOB, and a UHUGEINT for a signed number.
   */
  public static Field importable(Field field) {
    SqlType type = typeOf(field);
    if (type != SqlType.BIT && type != SqlType.BIGNUM && type != SqlType.UHUGEINT) {
      return new Field(
          field.getName(),
          field.getFieldType(),
          field.getChildren().stream().map(ArrowTypeMapping::importable).toList());
    }
    String extension =
        "{\"type_name\":\"%s\",\"vendor_name\":\"DuckDB\"}"
            .formatted(type.sqlName().toLowerCase(Locale.ROOT));
    Map<String, String> metadata =
        Map.of(
            TYPE_NAME,
            type.sqlName(),
            EXTENSION_NAME,
            "arrow.opaque",
            EXTENSION_METADATA,
            extension);
    ArrowType layout =
        type == SqlType.UHUGEINT
            ? new ArrowType.FixedSizeBinary(DECIMAL_BITS / Byte.SIZE)
            : field.getType();
    return new Field(
        field.getName(), new FieldType(field.isNullable(), layout, null, metadata), null);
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
        switch (SqlType.of(type).family()) {
          case LIST -> List.of(field(LIST_ELEMENT, type.member(0), true));
          case MAP -> List.of(entries(type));
          default ->
              IntStream.range(0, type.members().size()).mapToObj(i -> member(type, i)).toList();
        };
    return new Field(
        name,
        new FieldType(nullable, arrowType(type), null, Map.of(TYPE_NAME, type.name())),
        children);
  }

  private static Field member(TypeName parent, int index) {
    String name =
        SqlType.of(parent) == SqlType.TUPLE
            ? "element" + (index + 1)
            : parent.members().get(index).name();
    return field(name, parent.member(index), true);
  }

  private static Field entries(TypeName map) {
    return new Field(
        "entries",
        new FieldType(false, ArrowType.Struct.INSTANCE, null, Map.of(TYPE_NAME, "STRUCT")),
        List.of(field("key", map.member(0), false), field("value", map.member(1), true)));
  }

  /** Returns the Arrow type in which the values of a table column are read. */
  public static ArrowType arrowType(Type type) {
    return type instanceof Types.DecimalType decimal
        ? new ArrowType.Decimal(decimal.precision(), decimal.scale(), DECIMAL_BITS)
        : SqlType.of(type).arrow();
  }

  private static ArrowType arrowType(TypeName type) {
    List<Integer> numbers = type.numbers();
    return switch (SqlType.of(type).arrow()) {
      case ArrowType.Decimal _ when numbers.size() == 2 ->
          new ArrowType.Decimal(numbers.get(0), numbers.get(1), DECIMAL_BITS);
      case ArrowType.FixedSizeList _ -> new ArrowType.FixedSizeList(numbers.getFirst());
      case ArrowType.Union union ->
          new ArrowType.Union(union.getMode(), IntStream.range(0, type.members().size()).toArray());
      case ArrowType withoutArguments -> withoutArguments;
    };
  }
}
