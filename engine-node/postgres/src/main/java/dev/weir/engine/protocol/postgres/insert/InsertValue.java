package dev.weir.engine.protocol.postgres.insert;

import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.types.PgType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An expression in VALUES or in an assignment. It is <em>simple</em> if it is a literal or a
 * parameter, possibly with casts, which is how drivers write values. Immutable.
 */
final class InsertValue {
  /** A longer expression is not simple. This also bounds the recursion. */
  private static final int SIMPLE_TOKENS_MAX = 40;

  /** DuckDB stores a decimal of up to this many digits in 64 bits. */
  private static final int NARROW_DIGITS = 18;

  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,18}\\.\\d{1,20}");
  private static final Pattern DOUBLE =
      Pattern.compile("-?\\d{1,18}(\\.\\d{1,20})?[eE][+-]?\\d\\d?");
  private static final Pattern HEX = Pattern.compile("\\\\x\\p{XDigit}*+");
  private static final Set<String> NOW = Set.of("now()", "current_timestamp");

  private final TokenSpan tokens;

  /** The casts of a simple expression, innermost first. */
  private final List<ExactType> casts = new ArrayList<>();

  private final boolean simple;
  private int parameter = -1;
  private @Nullable Object literal;

  InsertValue(TokenSpan tokens) {
    this.tokens = tokens;
    this.simple = tokens.size() <= SIMPLE_TOKENS_MAX && read(tokens);
  }

  boolean isSimple() {
    return simple;
  }

  /** Returns the index of the parameter of a simple expression; -1 if there is none. */
  int simpleParameter() {
    return simple ? parameter : -1;
  }

  private boolean read(TokenSpan span) {
    if (span.is(0, "(") && span.closing(0) == span.size() - 1) {
      return read(span.inside(0));
    }
    List<TokenSpan> call = span.match("CAST ( _ AS _ )").orElse(null);
    if (call != null) {
      return readCast(call.get(0), call.get(1));
    }
    int colons = span.topLevel().filter(i -> span.is(i, ":", ":")).max().orElse(-1);
    if (colons > 0) {
      return readCast(span.slice(0, colons), span.from(colons + 2));
    }
    return !span.isEmpty() && readOperand(span);
  }

  /** The type of a number that is cast depends on the dialect, and its sign binds less tightly. */
  private boolean readCast(TokenSpan operand, TokenSpan type) {
    ExactType cast = ExactType.ofCast(type);
    if (cast == null || !cast.isSupported() || !read(operand) || literal instanceof Number) {
      return false;
    }
    if (cast.type() == PgType.BYTEA
        && casts.isEmpty()
        && literal instanceof String text
        && text.length() % 2 == 0
        && HEX.matcher(text).matches()) {
      literal = HexFormat.of().parseHex(text, 2, text.length());
    }
    return casts.add(cast);
  }

  private boolean readOperand(TokenSpan span) {
    Token last = span.getLast();
    if (last.kind() == Token.Kind.NUMBER && span.size() == (span.is(0, "-") ? 2 : 1)) {
      literal = number(span.compact());
      return literal != null;
    }
    if (span.size() > 1 || last.hasUnicodeEscape()) {
      return false;
    }
    if (last.kind() == Token.Kind.PARAMETER) {
      parameter = indexOf(last);
    } else if (last.kind() == Token.Kind.STRING) {
      literal = last.value();
    } else if (last.isWord("TRUE") || last.isWord("FALSE")) {
      literal = last.isWord("TRUE");
    } else {
      return last.isWord("NULL");
    }
    return true;
  }

  private static @Nullable Object number(String text) {
    if (INTEGER.matcher(text).matches()) {
      return Long.valueOf(text);
    }
    if (DECIMAL.matcher(text).matches()) {
      return new BigDecimal(text);
    }
    return DOUBLE.matcher(text).matches() ? Double.valueOf(text) : null;
  }

  private static int indexOf(Token parameter) {
    return Integer.parseInt(parameter.text().substring(1)) - 1;
  }

  /**
   * Returns the cell of one execution; null if its SQL depends on the values of the parameters.
   *
   * @param type the column's type; null if it has no exact conversions
   */
  @Nullable Cell bind(List<PgValue> values, InsertTarget.Column column, @Nullable ExactType type) {
    Cell known = simple ? bindSimple(values, column, type) : null;
    if (known != null) {
      return known;
    }
    if (tokens.size() == 1 && tokens.is(0, "DEFAULT")) {
      return new Cell("DEFAULT", List.of(), column.hasDefault() || !column.required());
    }
    if (tokens.size() <= 3 && NOW.contains(tokens.compact().toLowerCase(Locale.ROOT))) {
      boolean timestamp =
          type != null && (type.type() == PgType.TIMESTAMP || type.type() == PgType.TIMESTAMPTZ);
      return new Cell(tokens.text(), List.of(), timestamp);
    }
    List<@Nullable String> slots = new ArrayList<>();
    String expression =
        EditedText.replaceTokens(
            tokens.text(),
            token -> {
              if (token.kind() != Token.Kind.PARAMETER) {
                return null;
              }
              PgValue value = values.get(indexOf(token));
              slots.add(value.text());
              return typed("$" + slots.size(), value);
            });
    return !slots.isEmpty() && hasUnsizedNumeric() ? null : new Cell(expression, slots, false);
  }

  /** Returns whether a numeric column without a precision rounds a simple expression. */
  boolean isRounded(List<PgValue> values, @Nullable ExactType type) {
    return simple
        && type != null
        && type.isUnbounded()
        && casts.stream().allMatch(cast -> cast.sizes().isEmpty())
        && NumericPlaces.changes(parameter < 0 ? literal : values.get(parameter).value());
  }

  private @Nullable Cell bindSimple(
      List<PgValue> values, InsertTarget.Column column, @Nullable ExactType type) {
    PgValue given = parameter < 0 ? new PgValue(literal, null) : values.get(parameter);
    Object value = given.value();
    if (value == null) {
      return Cell.exact(null, !column.required());
    }
    if (given.cast() != null) {
      value = convert(value, ExactType.ofEngine(given.cast()));
    }
    for (ExactType cast : casts) {
      value = convert(value, cast);
    }
    if (value instanceof BigDecimal number
        && casts.isEmpty()
        && type != null
        && (type.type() == PgType.FLOAT4 || type.type() == PgType.FLOAT8)) {
      // DuckDB does not always round to the nearest number, and a comparison must find the row.
      return new Cell(typed("$1", given), List.of(number.toPlainString()), true);
    }
    value = convert(value, type);
    return value == null ? null : Cell.exact(new PgValue(value, null).text(), true);
  }

  private static @Nullable Object convert(@Nullable Object value, @Nullable ExactType type) {
    return value == null || type == null ? null : type.convert(value);
  }

  /** Casts a string to the type that the value has as a parameter. */
  private static String typed(String slot, PgValue value) {
    String type =
        switch (value.value()) {
          case BigDecimal number ->
              "DECIMAL(%d,%d)"
                  .formatted(
                      Math.max(number.precision(), number.scale() + 1) <= NARROW_DIGITS
                          ? NARROW_DIGITS
                          : 38,
                      number.scale());
          case Long _ -> "BIGINT";
          case Double _ when value.cast() == null -> "DOUBLE";
          case Boolean _ -> "BOOLEAN";
          case LocalDate _ -> "DATE";
          case LocalDateTime _ -> "TIMESTAMP";
          case Instant _ -> "TIMESTAMPTZ";
          case byte[] _ -> "BLOB";
          case null, default -> value.cast();
        };
    return type == null ? slot : "CAST(" + slot + " AS " + type + ")";
  }

  /** The port gives such a cast the precision of its parameter's value. */
  private boolean hasUnsizedNumeric() {
    return IntStream.range(0, tokens.size())
        .anyMatch(
            i -> (tokens.is(i, "NUMERIC") || tokens.is(i, "DECIMAL")) && !tokens.is(i + 1, "("));
  }
}
