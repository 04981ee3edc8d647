package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_TEXT;
import static dev.weir.engine.analyzer.function.FunctionException.NULL_NOT_ALLOWED;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's {@code format}. Not thread-safe. */
final class FormatString {
  private static final Pattern SPECIFIER =
      Pattern.compile("%(?:(\\d{1,9})\\$)?(-*+)(?:(\\d{1,9})|(\\*)(?:(\\d{1,9})\\$)?)?([sIL])");

  private final List<@Nullable String> arguments;
  private int next;

  private FormatString(List<@Nullable String> arguments) {
    this.arguments = arguments;
  }

  static String format(String template, List<@Nullable String> arguments) {
    FormatString state = new FormatString(arguments);
    StringBuilder result = new StringBuilder();
    Matcher specifier = SPECIFIER.matcher(template);
    int index = 0;
    while (index < template.length()) {
      if (template.charAt(index) != '%') {
        result.append(template.charAt(index++));
      } else if (template.startsWith("%%", index)) {
        result.append('%');
        index += 2;
      } else if (specifier.region(index, template.length()).lookingAt()) {
        state.append(specifier, result);
        index = specifier.end();
      } else {
        throw new FunctionException(
            INVALID_PARAMETER,
            "invalid format() specifier at " + quote(template.substring(index)),
            "Use %s, %I or %L. For a single \"%\" use \"%%\".");
      }
    }
    return result.toString();
  }

  private void append(Matcher specifier, StringBuilder result) {
    long width = specifier.group(3) == null ? 0 : Long.parseLong(specifier.group(3));
    if (specifier.group(4) != null) {
      String given = take(specifier.group(5));
      if (given != null && !given.matches("-?\\d{1,9}")) {
        throw new FunctionException(
            INVALID_TEXT, "the width " + quote(given) + " is not an integer");
      }
      width = given == null ? 0 : Long.parseLong(given);
    }
    String text = convert(take(specifier.group(1)), specifier.group(6));
    long padding = Math.max(0, Math.abs(width) - text.codePointCount(0, text.length()));
    JavaFunction.requireResultLength(result.length() + text.length() + padding);
    if (width < 0 || !specifier.group(2).isEmpty()) {
      result.append(text).repeat(' ', (int) padding);
    } else {
      result.repeat(' ', (int) padding).append(text);
    }
  }

  private static String convert(@Nullable String value, String type) {
    if (value == null && type.equals("I")) {
      throw new FunctionException(
          NULL_NOT_ALLOWED, "null values cannot be formatted as an SQL identifier");
    }
    if (value == null) {
      return type.equals("L") ? "NULL" : "";
    }
    return switch (type) {
      case "I" -> TextFunctions.quoteIdentifier(value);
      case "L" -> TextFunctions.quoteLiteral(value);
      default -> value;
    };
  }

  private @Nullable String take(@Nullable String position) {
    next = position == null ? next : Integer.parseInt(position) - 1;
    if (next < 0 || next >= arguments.size()) {
      throw new FunctionException(
          INVALID_PARAMETER, "too few arguments for format(), which numbers them from 1");
    }
    return arguments.get(next++);
  }
}
