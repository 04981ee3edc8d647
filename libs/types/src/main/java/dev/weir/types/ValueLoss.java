package dev.weir.types;

import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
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
  NARROWED {
    @Override
    @Nullable String condition(String value, String source, Type target) {
      String cast = tryCast(value, target);
      boolean text = source.equals("VARCHAR");
      return switch (target.typeId()) {
        case INTEGER, LONG -> hasFraction(value, source, cast);
        case DECIMAL ->
            ((Types.DecimalType) target).scale() == 0 ? hasFraction(value, source, cast) : null;
        case BOOLEAN -> isInteger(source) || isFractional(source) ? value + " NOT IN (0, 1)" : null;
        case FLOAT, DOUBLE ->
            text ? "isinf(%s) AND %s NOT ILIKE '%%inf%%'".formatted(cast, value) : null;
        case DATE ->
            text || source.startsWith("TIMESTAMP")
                ? "TRY_CAST(%s AS TIMESTAMP) <> TRY_CAST(%s AS TIMESTAMP)".formatted(value, cast)
                : null;
        // Matches a date or a nonzero offset.
        case TIME -> matches(value, "^\\s*\\d+-\\d+-\\d+|\\d[-+][0:]*[1-9]");
        // Casting a string to a local timestamp drops its offset.
        case TIMESTAMP, TIMESTAMP_NANO ->
            text
                ? "TRY_CAST(%s AS TIMESTAMPTZ) <> TRY_CAST(%s AS TIMESTAMPTZ)"
                    .formatted(value, cast)
                : null;
        default -> null;
      };
    }
  },

  /** The value has more digits than the column's type can store, so it would be rounded. */
  ROUNDED {
    @Override
    @Nullable String condition(String value, String source, Type target) {
      boolean text = source.equals("VARCHAR");
      return switch (target.typeId()) {
        case DECIMAL ->
            text || isFractional(source)
                ? exceedsScale(value, ((Types.DecimalType) target).scale())
                : null;
        case FLOAT, DOUBLE -> exceedsFloat(value, source, target);
        case DATE, TIME, TIMESTAMP, TIMESTAMP_NANO ->
            text || source.endsWith("_NS") ? matches(value, "\\.\\d{6}\\d*[1-9]") : null;
        default -> null;
      };
    }
  };

  /** Significant digits that every DOUBLE retains. */
  private static final int DOUBLE_DIGITS = 15;

  private static final int PRINTED_DIGITS_MAX = 100;

  /**
   * Returns a SQL condition that is true if casting the scalar value to {@code target} causes this
   * kind of loss, or null if that is impossible for the source type.
   */
  abstract @Nullable String condition(String value, String source, Type target);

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
      String parsed = SqlTypeNames.of(withTextLeaves(target));
      return source.kind().equals("VARCHAR") || source.kind().equals("JSON")
          ? find(
              "TRY_CAST(" + value + " AS " + parsed + ")",
              IcebergTypeMapping.parse(parsed),
              target,
              depth)
          : null;
    }
    String type =
        source.kind().equals("DECIMAL")
            ? "DECIMAL(" + source.numbers().getFirst() + "," + source.numbers().getLast() + ")"
            : source.kind();
    String condition = type.equals(SqlTypeNames.of(target)) ? null : condition(value, type, target);
    return condition == null ? null : "CASE WHEN " + condition + " THEN " + text(value) + " END";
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
        ? "(" + SqlText.string(field.name() + ": ") + " || " + text(member(struct, field)) + ")"
        : null;
  }

  /** Returns the same structure with every scalar except BLOB replaced by VARCHAR. */
  public static Type withTextLeaves(Type type) {
    return switch (type.typeId()) {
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
      case BINARY, FIXED -> type;
      default -> Types.StringType.get();
    };
  }

  private static @Nullable String hasFraction(String value, String source, String cast) {
    if (source.equals("VARCHAR")) {
      return "TRY_CAST(%s AS DECIMAL(38,18)) <> TRY_CAST(%s AS DECIMAL(38,18))"
          .formatted(value, cast);
    }
    return isFractional(source) ? value + " <> trunc(" + value + ")" : null;
  }

  /**
   * Returns a SQL condition that is true if the value has more than {@code scale} fractional
   * digits. A floating-point number is measured by its shortest string form, so 0.1 has one
   * fractional digit.
   */
  private static String exceedsScale(String value, int scale) {
    return ("length(rtrim(regexp_extract(%1$s, '\\.(\\d*)', 1), '0'))"
            + " - coalesce(TRY_CAST(regexp_extract(%1$s, '[eE]([-+]?\\d+)', 1) AS BIGINT), 0) > %2$s"
            + " AND TRY_CAST(%1$s AS DOUBLE) <> 0")
        .formatted(text(value), scale);
  }

  /**
   * Returns a SQL condition that is true if the value loses digits as a FLOAT or DOUBLE. Nothing is
   * lost if the value is stored exactly or reads back with the same digits.
   */
  private static @Nullable String exceedsFloat(String value, String source, Type target) {
    String cast = tryCast(value, target);
    String integer = "TRY_CAST(%s AS HUGEINT) <> TRY_CAST(%s AS HUGEINT)".formatted(value, cast);
    if (isInteger(source)) {
      return integer;
    }
    if (source.startsWith("DECIMAL")) {
      return "TRY_CAST(%s AS %s) IS DISTINCT FROM %s".formatted(text(cast), source, value);
    }
    if (target.typeId() == Type.TypeID.FLOAT
        && (source.equals("DOUBLE") || source.equals("VARCHAR"))) {
      return "TRY_CAST(%s AS DOUBLE) NOT IN (CAST(%s AS DOUBLE), CAST(%s AS DOUBLE))"
          .formatted(value, cast, text(cast));
    }
    return source.equals("VARCHAR")
        ? "CASE WHEN %s THEN coalesce(%s, %3$s) ELSE %3$s END"
            .formatted(matches(value, "^-?\\d+$"), integer, changesDigits(value, cast))
        : null;
  }

  /**
   * Returns a SQL condition that is true if converting the string to a double changes its digits.
   * Both the shortest form of a double (0.1) and a longer printed form (0.10000000000000001) count
   * as unchanged.
   */
  private static String changesDigits(String text, String cast) {
    String written = digits(text);
    String printed =
        "printf('%%.' || least(length(%s) - 1, %d) || 'e', %s)"
            .formatted(written, PRINTED_DIGITS_MAX, cast);
    return "CASE WHEN length(%1$s) > %2$d THEN %1$s NOT IN (%3$s, %4$s) ELSE %5$s = 0 AND %1$s <> '' END"
        .formatted(written, DOUBLE_DIGITS, digits(text(cast)), digits(printed), cast);
  }

  private static String digits(String text) {
    return "trim(regexp_replace(" + text + ", '[eE].*|\\D', '', 'g'), '0')";
  }

  private static boolean isInteger(String type) {
    return type.endsWith("INT") || type.endsWith("INTEGER");
  }

  private static boolean isFractional(String type) {
    return type.equals("FLOAT") || type.equals("DOUBLE") || type.startsWith("DECIMAL");
  }

  private static @Nullable String first(Stream<@Nullable String> expressions) {
    List<String> possible = expressions.filter(Objects::nonNull).toList();
    return possible.isEmpty() ? null : "coalesce(" + String.join(", ", possible) + ")";
  }

  private static String member(String struct, TypeName.Member field) {
    return "struct_extract(" + struct + ", " + SqlText.string(field.name()) + ")";
  }

  private static String matches(String value, String pattern) {
    return "regexp_matches(" + text(value) + ", " + SqlText.string(pattern) + ")";
  }

  private static String tryCast(String value, Type type) {
    return "TRY_CAST(" + value + " AS " + SqlTypeNames.of(type) + ")";
  }

  private static String text(String value) {
    return "CAST(" + value + " AS VARCHAR)";
  }
}
