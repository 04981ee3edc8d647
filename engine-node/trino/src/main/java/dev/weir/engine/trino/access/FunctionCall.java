package dev.weir.engine.trino.access;

import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;

/**
 * A call of a DuckDB function or operator whose arguments are already translated.
 *
 * @param name in lower case
 */
record FunctionCall(String name, List<TrinoExpression> arguments) {
  /** DuckDB trims Unicode's space separators; Trino would also trim tabs and line breaks. */
  private static final String SPACES =
      "U&' \\00A0\\1680\\2000\\2001\\2002\\2003\\2004\\2005\\2006\\2007\\2008\\2009\\200A\\202F\\205F\\3000'";

  /**
   * Matches all characters except the case pairs of Unicode 16 and 17, which Trino's JVM may know
   * and DuckDB does not.
   */
  private static final String KNOWN_TO_DUCKDB =
      "U&'([^\\019B\\0264\\1C89\\1C8A\\A7CB-\\A7CF\\A7D2-\\A7D5\\A7DA-\\A7DC"
          + "\\+010D50-\\+010D85\\+016EA0-\\+016ED3]+)'";

  /** Keeps positions, and their sums, within the range that both engines accept. */
  private static final int POSITION_MAX = 1_000_000;

  TrinoExpression translate() {
    if (name.equals("concat") && !arguments.isEmpty()) {
      // DuckDB's concat skips NULL.
      return TrinoExpression.varchar(
          arguments.stream()
              .map(each -> "coalesce(" + Coercions.toVarchar(each).sql() + ", '')")
              .collect(Collectors.joining(" || ", "(", ")")));
    }
    return switch (name + " " + arguments.size()) {
      case "- 1" -> Arithmetic.negate(argument(0));
      case "+ 2", "- 2", "* 2" -> Arithmetic.calculate(argument(0), name, argument(1));
      case "/ 2", "// 2", "% 2" -> Arithmetic.divide(argument(0), name, argument(1));
      case "round 1" -> Arithmetic.round(argument(0));
      case "if 3" -> Conditionals.choose(List.of(argument(0)), List.of(argument(1), argument(2)));
      case "nullif 2" ->
          Conditionals.choose(
              List.of(Comparisons.compare(argument(0), "=", argument(1))),
              List.of(TrinoExpression.NULL, argument(0)));
      case "~~ 2" -> condition("%s LIKE %s", string(0), stringLiteral(1));
      case "!~~ 2" -> condition("%s NOT LIKE %s", string(0), stringLiteral(1));
      case "starts_with 2", "prefix 2" -> condition("starts_with(%s, %s)", string(0), string(1));
      case "ends_with 2", "suffix 2" ->
          condition("starts_with(reverse(%s), reverse(%s))", string(0), string(1));
      case "contains 2" -> condition("strpos(%s, %s) > 0", string(0), string(1));
      case "length 1", "len 1" ->
          TrinoExpression.of("length(" + string(0) + ")", Types.LongType.get());
      case "|| 2" -> concatenation();
      case "lower 1", "lcase 1" -> changeCase("lower");
      // DuckDB maps the sharp s to its capital, and Trino leaves it unchanged.
      case "upper 1", "ucase 1" ->
          varchar("replace(%s, U&'\\00DF', U&'\\1E9E')", changeCase("upper").sql());
      case "trim 1" -> varchar("trim(BOTH %s FROM %s)", SPACES, string(0));
      case "left 2" -> varchar("substr(%s, 1, %s)", string(0), position(1, 0));
      case "right 2" -> varchar("reverse(substr(reverse(%s), 1, %s))", string(0), position(1, 0));
      case "substring 2", "substr 2" -> varchar("substr(%s, %s)", string(0), position(1, 1));
      case "substring 3", "substr 3" ->
          varchar("substr(%s, %s, %s)", string(0), position(1, 1), position(2, 0));
      case "replace 3" -> varchar("replace(%s, %s, %s)", string(0), separator(1), string(2));
      // Past the last part, DuckDB returns an empty string and Trino returns NULL.
      case "split_part 3" ->
          varchar(
              "CASE WHEN %1$s IS NOT NULL THEN coalesce(split_part(%1$s, %2$s, %3$s), '') END",
              string(0), separator(1), position(2, 1));
      case "md5 1", "sha256 1" -> varchar("lower(to_hex(%s(to_utf8(%s))))", name, string(0));
      default -> throw new UntranslatableException(describe());
    };
  }

  private TrinoExpression changeCase(String function) {
    return varchar(
        "regexp_replace(%s, %s, part -> %s(part[1]))", string(0), KNOWN_TO_DUCKDB, function);
  }

  private TrinoExpression concatenation() {
    if (arguments.stream().allMatch(each -> each.type() == null)) {
      throw new UntranslatableException("the operator || on two NULLs");
    }
    return varchar(
        "%s || %s", Coercions.toVarchar(argument(0)).sql(), Coercions.toVarchar(argument(1)).sql());
  }

  private TrinoExpression argument(int index) {
    return arguments.get(index);
  }

  private String string(int index) {
    return Coercions.coerce(argument(index), Types.StringType.get()).sql();
  }

  private String stringLiteral(int index) {
    if (argument(index).literal() instanceof String text) {
      return SqlText.string(text);
    }
    throw badArgument(index, "a string literal");
  }

  private String separator(int index) {
    if (argument(index).literal() instanceof String text && !text.isEmpty()) {
      return SqlText.string(text);
    }
    throw badArgument(index, "a string literal with at least one character");
  }

  private String position(int index, int min) {
    if (argument(index).isInteger()
        && argument(index).literal() instanceof BigDecimal number
        && number.longValue() >= min
        && number.longValue() <= POSITION_MAX) {
      return number.toPlainString();
    }
    throw badArgument(index, "an integer literal from " + min + " to " + POSITION_MAX);
  }

  private UntranslatableException badArgument(int index, String expected) {
    return new UntranslatableException(
        describe() + " with an argument " + (index + 1) + " that is not " + expected);
  }

  private String describe() {
    return switch (name) {
      case "~~", "!~~" -> "LIKE";
      case "~~*", "!~~*" -> "ILIKE";
      case "like_escape", "not_like_escape" -> "LIKE with ESCAPE";
      default -> (Character.isLetter(name.charAt(0)) ? "the function " : "the operator ") + name;
    };
  }

  private static TrinoExpression condition(String template, String first, String second) {
    return TrinoExpression.condition(template.formatted(first, second));
  }

  private static TrinoExpression varchar(String template, String... operands) {
    return TrinoExpression.varchar("(" + template.formatted((Object[]) operands) + ")");
  }
}
