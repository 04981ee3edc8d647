package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenCursor;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes identifiers and format strings as PostgreSQL does. Stateless. */
final class PostgresText {
  private static final Pattern PLACEHOLDER = Pattern.compile("%(?:(\\d{1,2})\\$)?(.?)");

  /** Limits the heap that one call of {@code format} can use. */
  private static final int FORMATTED_LENGTH_MAX = 1 << 20;

  private PostgresText() {}

  /** Quotes an identifier unless it is in lower case and not one of the keywords. */
  static String quoteIdentifier(String name, Set<String> keywords) {
    return keywords.contains(name) ? SqlText.name(name) : SqlText.readable(name);
  }

  /** Splits a dotted name into its identifiers, and folds those that are not quoted. */
  static List<String> parseIdentifiers(String text) {
    try {
      TokenCursor tokens = new TokenCursor(text);
      List<String> path = tokens.foldedLevels();
      if (!tokens.hasNext()) {
        return path;
      }
      throw tokens.peek().unexpected("the end of the name");
    } catch (SqlSyntaxException e) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "the string is not a valid name: " + e.getMessage(),
          "Put names with special characters in double quotes.",
          e);
    }
  }

  /** Implements {@code format} with the conversions {@code s}, {@code I} and {@code L}. */
  static String format(String template, List<@Nullable String> values, Set<String> keywords) {
    StringBuilder result = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(template);
    int next = 0;
    while (placeholder.find()) {
      String conversion = placeholder.group(2);
      String text = "%";
      if (!conversion.equals("%")) {
        next = placeholder.group(1) == null ? next + 1 : Integer.parseInt(placeholder.group(1));
        if (next < 1 || next > values.size()) {
          throw badFormat("has too few arguments");
        }
        text = convert(conversion, values.get(next - 1), keywords);
      }
      placeholder.appendReplacement(result, Matcher.quoteReplacement(text));
      if (result.length() > FORMATTED_LENGTH_MAX) {
        throw badFormat("returns more than " + FORMATTED_LENGTH_MAX + " characters");
      }
    }
    return placeholder.appendTail(result).toString();
  }

  private static String convert(String conversion, @Nullable String value, Set<String> keywords) {
    return switch (conversion) {
      case "s" -> value == null ? "" : value;
      case "L" -> value == null ? "NULL" : SqlText.string(value);
      case "I" -> {
        if (value == null) {
          throw badFormat("cannot print NULL as an identifier");
        }
        yield quoteIdentifier(value, keywords);
      }
      default -> throw badFormat("has an unsupported placeholder");
    };
  }

  private static WeirException badFormat(String problem) {
    return new WeirException(
        ErrorCode.VALUE_ERROR, "format() " + problem, "Pass one value for each %s, %I or %L.");
  }
}
