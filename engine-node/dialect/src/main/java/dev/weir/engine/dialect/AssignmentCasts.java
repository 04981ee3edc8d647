package dev.weir.engine.dialect;

import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.dialect.query.FloatRange;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.TypeName;
import dev.weir.types.SqlType;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which {@link Assignments} need a cast. DuckDB would round {@code '1.5'} for an integer,
 * read {@code '01/02/03'} as a date of the year 1, and store a float as the text {@code 7.0}. Other
 * values get no cast, because a large INSERT of plain literals needs no syntax tree. Stateless.
 */
final class AssignmentCasts {
  private static final Pattern INTEGER = Pattern.compile("-?\\d+");
  private static final Pattern SCIENTIFIC = Pattern.compile("[\\d.]+[eE]");
  private static final Pattern SIGNED_SCIENTIFIC =
      Pattern.compile("[-+(\\s]*+[\\d.]++[eE][-+]?\\d++[)\\s]*+");
  private static final Pattern BOOLEAN = Pattern.compile("(?i)t|f|true|false|0|1");

  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d[ T]?)?(\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,6})?(Z|[+-]\\d\\d(:\\d\\d)?)?)?");

  /** Numbers that DuckDB converts to a decimal exactly, and values that are decimals already. */
  private static final Pattern EXACT =
      Pattern.compile("(?i)[-+]?\\s*[\\d.]+(e-\\d+)?|'?-?[$\\w.]+'?::(numeric|decimal)[(\\d, )]*");

  private static final Pattern LONG_SCALE = Pattern.compile(",\\s*+(19|[23]\\d)\\s*+\\)");

  private static final Pattern CONCATENATION =
      Pattern.compile("(?i)\\|\\||\\b(array|list)_(con)?cat\\b");
  private static final Pattern FLOAT_ARRAY = Pattern.compile("(DOUBLE|FLOAT)\\[");

  private static final List<String> FLOATS = List.of("REAL", "FLOAT", "FLOAT4", "FLOAT8", "DOUBLE");
  private static final List<String> ROUNDING_TYPES =
      List.of("NUMERIC", "DECIMAL", "REAL", "FLOAT4");
  private static final List<String> CONSTANTS = List.of("NULL", "TRUE", "FALSE");

  private AssignmentCasts() {}

  /** Returns whether both dialects read a string as the same value of a type. */
  static boolean readsAlike(String text, TypeName type) {
    return switch (SqlType.of(type).family()) {
      case INTEGER -> INTEGER.matcher(text).matches();
      case BOOLEAN -> BOOLEAN.matcher(text).matches();
      case DATE, TIME, TIMESTAMP -> ISO.matcher(text).matches();
      case FLOATING -> !FloatRange.REAL.isExceededBy(text);
      case BINARY, INTERVAL -> false;
      case LIST -> !text.stripLeading().startsWith("{");
      default -> true;
    };
  }

  /** Returns whether both dialects convert the values of one of DuckDB's types to the same text. */
  static boolean printsAlike(String type) {
    return switch (SqlType.of(type).family()) {
      case DECIMAL, FLOATING, BINARY, INTERVAL, LIST -> false;
      default -> true;
    };
  }

  /** Returns whether both dialects convert every value of a column alike. */
  static boolean convertsAlike(TypeName from, TypeName to) {
    if (needsCast(from.name(), to)) {
      return false;
    }
    return switch (SqlType.of(to).family()) {
      case INTEGER, FLOATING, BOOLEAN, DATE, TIME, TIMESTAMP, BINARY -> !isText(from);
      default -> true;
    };
  }

  static boolean isText(@Nullable TypeName type) {
    return type != null && SqlType.of(type) == SqlType.VARCHAR;
  }

  /** Returns false for the values that writes recognize by their form, and for plain constants. */
  static boolean isComputed(SqlSlice value) {
    TokenSpan tokens = FragmentRewriter.unwrap(value.tokens());
    if (tokens.size() == 1) {
      return tokens.getFirst().isName()
          ? !tokens.getFirst().isWordIn(CONSTANTS) && !value.isDefault()
          : SCIENTIFIC.matcher(tokens.text()).lookingAt();
    }
    boolean text =
        tokens.size() == 4 && (tokens.is(1, ":", ":", "TEXT") || tokens.is(1, ":", ":", "VARCHAR"));
    return !text;
  }

  /**
   * Returns whether a default may need a cast. The last digits of a random number do not matter.
   */
  static boolean isComputedDefault(TokenSpan value, AssignedConstants constants) {
    return (!constants.isConstant(value) || value.containsWord(FLOATS))
        && !value.compact().equalsIgnoreCase("random()");
  }

  /** Returns whether a value is a number with an exponent, which DuckDB rounds as a float. */
  static boolean isScientific(String value) {
    return SIGNED_SCIENTIFIC.matcher(value).matches();
  }

  private static boolean isInteger(TypeName type) {
    return SqlType.of(type).family() == SqlType.Family.INTEGER;
  }

  static boolean isDecimal(@Nullable TypeName type) {
    return type != null && SqlType.of(type).family() == SqlType.Family.DECIMAL;
  }

  static boolean isReal(@Nullable TypeName type) {
    return type != null && SqlType.of(type) == SqlType.FLOAT;
  }

  /** Returns whether a column has the type that stands for a numeric without a precision. */
  static boolean isUnbounded(@Nullable TypeName type) {
    return type != null && type.name().equals("DECIMAL(38,18)");
  }

  static boolean isMultidimensional(TypeName type) {
    return type.isList() && type.member(0).isList();
  }

  /** Returns the type of an array's elements, and any other type itself. */
  static @Nullable TypeName findElement(@Nullable TypeName type) {
    return type != null && type.isList() ? findElement(type.member(0)) : type;
  }

  /**
   * Returns the type to which a computed value must be cast for its target; null if none. DuckDB
   * would store the float 1234567.1 in a decimal as 1234567.10000000007929856, and 1e-50 in a real
   * as 0.
   */
  static @Nullable String findCast(SqlSlice value, TypeName target, AssignedConstants constants) {
    // The decimal places of a constant are checked without a cast.
    boolean checked = constants.isConstant(value.tokens());
    if (isDecimal(target)) {
      String text = FragmentRewriter.unwrap(value.tokens()).text();
      return EXACT.matcher(text).matches() && !mayLosePlaces(text, target)
          ? null
          : checked ? target.name() : nameOf(target);
    }
    TypeName element = findElement(target);
    if (!value.parameters().isEmpty()) {
      // DuckDB could not infer the types of the parameters inside the cast's macros.
      if (isMultidimensional(target) && !constants.isBound()) {
        return null;
      }
      // The parameter of a || ARRAY[$1] is taken for a float; the cast would cut a to 15 digits.
      if (isDecimal(element)
          && !isUnbounded(element)
          && CONCATENATION.matcher(value.text()).find()) {
        return null;
      }
    }
    return isText(target)
            || (isInteger(target) && isScientific(value.text()))
            || (isReal(element) && !checked)
            || (isDecimal(element) && (!checked || value.tokens().containsWord(FLOATS)))
        ? nameOf(target)
        : null;
  }

  /** Returns whether a column is a decimal, a real or an array of them. */
  static boolean canRound(@Nullable TypeName target) {
    TypeName element = findElement(target);
    return isDecimal(element) || isReal(element);
  }

  /**
   * Lists the parameters of a value that are elements of its array constructor, or operands of a
   * cast to a decimal or real. {@code Casts} applies no macro to either.
   */
  static Stream<SqlSlice> listConverted(SqlSlice value) {
    TokenSpan tokens = value.tokens();
    boolean isArray = tokens.is(0, "ARRAY", "[") && tokens.after(1) == tokens.size();
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.get(i).kind() == Token.Kind.PARAMETER)
        .filter(i -> isConverted(tokens, i, isArray))
        .mapToObj(i -> value.subSlice(tokens.slice(i, i + 1)));
  }

  private static boolean isConverted(TokenSpan tokens, int index, boolean isArray) {
    if (tokens.is(index + 1, ":", ":")) {
      return tokens.at(index + 3).isWordIn(ROUNDING_TYPES);
    }
    if (tokens.is(index + 1, "AS")) {
      return tokens.at(index + 2).isWordIn(ROUNDING_TYPES);
    }
    return isArray
        && tokens.at(index - 1).isSymbolIn("[,")
        && tokens.at(index + 1).isSymbolIn(",]");
  }

  /** Returns whether a column of any type {@link #needsCast(String, TypeName) needs a cast}. */
  static boolean mayNeedCast(@Nullable TypeName target) {
    return isText(target) || canRound(target);
  }

  /** Returns whether a column of a query needs a cast to the type of its target. */
  static boolean needsCast(String selected, TypeName target) {
    return isText(target)
        ? !printsAlike(selected)
        : (isDecimal(target) && SqlType.of(selected).family() == SqlType.Family.FLOATING)
            || (isDecimal(findElement(target)) && FLOAT_ARRAY.matcher(selected).lookingAt())
            || mayLosePlaces(selected, target)
            || mayUnderflow(selected, target);
  }

  private static boolean mayLosePlaces(String type, TypeName target) {
    return isUnbounded(findElement(target)) && LONG_SCALE.matcher(type).find();
  }

  private static boolean mayUnderflow(String type, TypeName target) {
    return isReal(findElement(target)) && type.startsWith("DOUBLE");
  }

  /** Returns whether an upsert assigns a column its own new value, which has its type already. */
  static boolean isCopy(DataCommand.Assignment assignment) {
    TokenSpan tokens = FragmentRewriter.unwrap(assignment.value().tokens());
    return tokens.size() == 3
        && tokens.is(0, "EXCLUDED", ".")
        && tokens.getLast().isNamed(assignment.column());
  }

  /** Returns the type for a cast. It has no length, to which the cast would truncate. */
  static String nameOf(TypeName type) {
    if (type.isList()) {
      return nameOf(type.member(0)) + "[]";
    }
    return isText(type)
        ? "text"
        : isReal(type) ? "real" : isUnbounded(type) ? "numeric" : type.name();
  }
}
