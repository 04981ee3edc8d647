package dev.weir.types;

import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
import dev.weir.types.Conversion.Cast;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Builds SQL expressions that detect values that a cast to a column's type would change. Each
 * expression yields the text of the first affected value, at any nesting depth, or NULL.
 */
public enum ValueLoss {
  /** The column cannot represent the value: a fraction, a time of day or a field would be lost. */
  NARROWED,

  /** The value has more digits than the column's type can store, so it would be rounded. */
  ROUNDED;

  /**
   * Returns a SQL expression that yields the text of the first value with this kind of loss, or
   * null if that loss is impossible for the source type.
   */
  public @Nullable String find(String value, TypeName source, Type target) {
    return find(value, source, target, 0);
  }

  private @Nullable String find(String value, TypeName source, Type target, int depth) {
    if (source.isList()) {
      return target.isListType()
          ? inList(value, source.member(0), target.asListType().elementType(), depth)
          : null;
    }
    return switch (source.kind()) {
      case "MAP" -> target.isMapType() ? inMap(value, source, target.asMapType(), depth) : null;
      case "STRUCT" ->
          first(source.members().stream().map(field -> inMember(value, field, target, depth)));
      default -> inScalar(value, source, target, depth);
    };
  }

  private @Nullable String inMap(String map, TypeName source, Types.MapType target, int depth) {
    return first(
        Stream.of(
            inList("map_keys(" + map + ")", source.member(0), target.keyType(), depth),
            inList("map_values(" + map + ")", source.member(1), target.valueType(), depth)));
  }

  private @Nullable String inMember(String struct, TypeName.Member field, Type target, int depth) {
    if (target.isMapType()) {
      return find(member(struct, field), field.type(), target.asMapType().valueType(), depth);
    }
    return target.isStructType() ? inField(struct, field, target.asStructType(), depth) : null;
  }

  private @Nullable String inScalar(String value, TypeName source, Type target, int depth) {
    if (target.isNestedType()) {
      TypeName parsed = IcebergTypeMapping.parse(SqlTypeNames.of(withTextLeaves(target)));
      return SqlType.of(source) == SqlType.VARCHAR || SqlType.of(source) == SqlType.JSON
          ? find("TRY_CAST(" + value + " AS " + parsed.name() + ")", parsed, target, depth)
          : null;
    }
    if (source.name().equals(SqlTypeNames.of(target))
        || !(SqlType.of(target).storage() instanceof Storage.Native(_, Conversion rules))) {
      return null;
    }
    Conversion.Check check = this == NARROWED ? rules.narrowed() : rules.rounded();
    String condition = check.condition(new Cast(value, source, target));
    return condition == null
        ? null
        : "CASE WHEN " + condition + " THEN " + Cast.text(value) + " END";
  }

  private @Nullable String inList(String list, TypeName source, Type target, int depth) {
    String element = "weir_element_" + depth;
    String loss = find(element, source, target, depth + 1);
    return loss == null
        ? null
        : "list_any_value(list_transform(%s, lambda %s: %s))".formatted(list, element, loss);
  }

  private @Nullable String inField(
      String struct, TypeName.Member field, Types.StructType target, int depth) {
    Types.NestedField to = target.caseInsensitiveField(field.name());
    if (to != null) {
      return find(member(struct, field), field.type(), to.type(), depth);
    }
    // The cast drops any field that the column lacks.
    return this == NARROWED
        ? "("
            + SqlText.string(field.name() + ": ")
            + " || "
            + Cast.text(member(struct, field))
            + ")"
        : null;
  }

  /** Returns the same structure with every scalar except BLOB replaced by VARCHAR. */
  public static Type withTextLeaves(Type type) {
    return switch (SqlType.of(type).family()) {
      case LIST -> Types.ListType.ofOptional(0, withTextLeaves(type.asListType().elementType()));
      case MAP ->
          Types.MapType.ofOptional(
              0,
              1,
              withTextLeaves(type.asMapType().keyType()),
              withTextLeaves(type.asMapType().valueType()));
      case STRUCT ->
          Types.StructType.of(
              type.asStructType().fields().stream()
                  .map(
                      field ->
                          Types.NestedField.optional(
                              field.fieldId(), field.name(), withTextLeaves(field.type())))
                  .toList());
      case BINARY -> type;
      default -> Types.StringType.get();
    };
  }

  private static @Nullable String first(Stream<@Nullable String> expressions) {
    List<String> possible = expressions.filter(Objects::nonNull).toList();
    return possible.isEmpty() ? null : "coalesce(" + String.join(", ", possible) + ")";
  }

  private static String member(String struct, TypeName.Member field) {
    return "struct_extract(" + struct + ", " + SqlText.string(field.name()) + ")";
  }
}
