package dev.weir.engine.dialect.function;

import static dev.weir.engine.dialect.function.JavaFunction.Type.BIGINT;
import static dev.weir.engine.dialect.function.JavaFunction.Type.DOUBLE;
import static dev.weir.engine.dialect.function.JavaFunction.Type.VARCHAR;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of {@link JavaFunction}s. */
public final class JavaFunctions {
  private static final Map<String, JavaFunction> FUNCTIONS = new HashMap<>();

  static {
    add("div", VARCHAR, a -> MathFunctions.divide(a.text(0), a.text(1)), VARCHAR, VARCHAR);
    add(
        "product",
        VARCHAR,
        a -> MathFunctions.product(a.text(0), a.text(1), a.integer(2)),
        VARCHAR,
        VARCHAR,
        BIGINT);
    // The second argument keeps DuckDB from evaluating the call as a constant.
    add(
        "report_rounding",
        BIGINT,
        a -> {
          RoundingWatch.report(a.integer(0), Rounding.PRODUCT);
          return 0;
        },
        BIGINT,
        BIGINT);
    add(
        "report_places",
        BIGINT,
        a -> {
          if (NumericPlaces.changes(a.text(1), (int) a.integer(2))) {
            RoundingWatch.report(a.integer(0), Rounding.CONVERSION);
          }
          return 0;
        },
        BIGINT,
        VARCHAR,
        BIGINT);
    add(
        "report_quotient",
        BIGINT,
        a -> {
          MathFunctions.reportSmallQuotient(a.text(1), a.text(2), a.integer(0));
          return 0;
        },
        BIGINT,
        VARCHAR,
        VARCHAR);
    add("quotient", VARCHAR, a -> MathFunctions.quotient(a.text(0), a.text(1)), VARCHAR, VARCHAR);
    add(
        "raise",
        VARCHAR,
        a -> {
          throw new FunctionException(a.text(0), a.text(1));
        },
        VARCHAR,
        VARCHAR);
    add(
        "require_finite",
        DOUBLE,
        a -> FloatChecks.requireFinite(a.real(0), a.real(1), a.real(2)),
        DOUBLE,
        DOUBLE,
        DOUBLE);
    add(
        "require_nonzero",
        DOUBLE,
        a -> FloatChecks.requireNonzero(a.real(0), a.real(1), a.real(2)),
        DOUBLE,
        DOUBLE,
        DOUBLE);
    add(
        "require_infinity",
        DOUBLE,
        a -> FloatChecks.requireInfinity(a.text(0), a.real(1)),
        VARCHAR,
        DOUBLE);
    add("power", DOUBLE, a -> MathFunctions.power(a.real(0), a.real(1)), DOUBLE, DOUBLE);
    add("log", DOUBLE, a -> MathFunctions.log(a.real(0), a.real(1)), DOUBLE, DOUBLE);
    add(
        "bucket",
        BIGINT,
        a -> MathFunctions.bucket(a.real(0), a.real(1), a.real(2), a.integer(3)),
        DOUBLE,
        DOUBLE,
        DOUBLE,
        BIGINT);
    add(
        "decimal_bucket",
        BIGINT,
        a -> MathFunctions.bucket(a.text(0), a.text(1), a.text(2), a.integer(3)),
        VARCHAR,
        VARCHAR,
        VARCHAR,
        BIGINT);
    add("sind", DOUBLE, a -> Degrees.sin(a.real(0)), DOUBLE);
    add("cosd", DOUBLE, a -> Degrees.cos(a.real(0)), DOUBLE);
    add("tand", DOUBLE, a -> Degrees.tan(a.real(0)), DOUBLE);
    add("cotd", DOUBLE, a -> Degrees.cot(a.real(0)), DOUBLE);
    add("asind", DOUBLE, a -> Degrees.asin(a.real(0)), DOUBLE);
    add("acosd", DOUBLE, a -> Degrees.acos(a.real(0)), DOUBLE);

    add("reverse", VARCHAR, a -> new StringBuilder(a.text(0)).reverse().toString(), VARCHAR);
    add("initcap", VARCHAR, a -> TextFunctions.initcap(a.text(0)), VARCHAR);
    add("quote_ident", VARCHAR, a -> TextFunctions.quoteIdentifier(a.text(0)), VARCHAR);
    add("quote_literal", VARCHAR, a -> TextFunctions.quoteLiteral(a.text(0)), VARCHAR);
    add("size_pretty", VARCHAR, a -> TextFunctions.prettySize(a.integer(0)), BIGINT);
    add("type_name", VARCHAR, a -> TextFunctions.typeName(a.text(0)), VARCHAR);
    add(
        "format",
        VARCHAR,
        a -> FormatString.format(a.text(0), JsonText.strings(a.text(1))),
        VARCHAR,
        VARCHAR);
    add("parse_bytes", VARCHAR, a -> BinaryFunctions.parse(a.text(0)), VARCHAR);
    add("digest", VARCHAR, a -> BinaryFunctions.digest(a.text(0), a.text(1)), VARCHAR, VARCHAR);
    add("encode", VARCHAR, a -> BinaryFunctions.encode(a.text(0), a.text(1)), VARCHAR, VARCHAR);
    add("decode", VARCHAR, a -> BinaryFunctions.decode(a.text(0), a.text(1)), VARCHAR, VARCHAR);

    add(
        "format_timestamp",
        VARCHAR,
        a -> DateTimeWriter.timestamp(a.integer(0), a.text(1), a.text(2)),
        BIGINT,
        VARCHAR,
        VARCHAR);
    add(
        "format_interval",
        VARCHAR,
        a -> DateTimeWriter.interval(a.integer(0), a.integer(1), a.integer(2), a.text(3)),
        BIGINT,
        BIGINT,
        BIGINT,
        VARCHAR);
    add(
        "parse_date",
        BIGINT,
        a -> DateTimeReader.read(a.text(0), a.text(1)).epochDay(),
        VARCHAR,
        VARCHAR);
    add(
        "parse_timestamp",
        BIGINT,
        a -> DateTimeReader.read(a.text(0), a.text(1)).epochMicros(a.text(2)),
        VARCHAR,
        VARCHAR,
        VARCHAR);
    add(
        "format_number",
        VARCHAR,
        a -> NumberWriter.write(a.text(0), a.text(1), a.text(2)),
        VARCHAR,
        VARCHAR,
        VARCHAR);
    add("parse_number", VARCHAR, a -> NumberReader.read(a.text(0), a.text(1)), VARCHAR, VARCHAR);

    // The caller passes random(), so that DuckDB evaluates the call for each row.
    add("clock", BIGINT, _ -> ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()), DOUBLE);
    add(
        "truncate",
        BIGINT,
        a -> Timestamps.truncate(a.text(0), a.integer(1), a.text(2)),
        VARCHAR,
        BIGINT,
        VARCHAR);
    add("to_instant", BIGINT, a -> Timestamps.toInstant(a.integer(0), a.text(1)), BIGINT, VARCHAR);

    add(
        "regex",
        VARCHAR,
        a -> Regex.of(a.text(0), a.text(1)).findRe2(Regex.Usage.valueOf(a.text(2))),
        VARCHAR,
        VARCHAR,
        VARCHAR);
    addSearch("regex_count", BIGINT, a -> RegexFunctions.count(search(a)));
    addSearch("regex_match", VARCHAR, a -> RegexFunctions.matches(search(a)));
    addSearch("regex_matches", VARCHAR, a -> RegexFunctions.matches(searchAll(a)));
    addSearch("regex_split", VARCHAR, a -> RegexFunctions.split(search(a)));
    addSearch(
        "regex_replace",
        VARCHAR,
        a -> RegexFunctions.replace(searchAll(a), a.text(4), a.integer(5)),
        VARCHAR,
        BIGINT);
    addSearch(
        "regex_substring",
        VARCHAR,
        a -> RegexFunctions.substring(search(a), a.integer(4), a.integer(5)),
        BIGINT,
        BIGINT);
    addSearch(
        "regex_position",
        BIGINT,
        a -> RegexFunctions.position(search(a), a.integer(4), a.integer(5), a.integer(6)),
        BIGINT,
        BIGINT,
        BIGINT);
    add("regex_groups", BIGINT, a -> Regex.of(a.text(0), a.text(1)).groups(), VARCHAR, VARCHAR);
    add(
        "regex_replacement",
        VARCHAR,
        a -> Regex.of(a.text(1), a.text(2)).replacement(a.text(0)),
        VARCHAR,
        VARCHAR,
        VARCHAR);
    add("similar", VARCHAR, a -> Regex.similar(a.text(0), a.text(1)), VARCHAR, VARCHAR);

    add(
        "convert_json",
        VARCHAR,
        a -> JsonConversion.convert(a.text(0), a.text(1)),
        VARCHAR,
        VARCHAR);
    add("json_strip_nulls", VARCHAR, a -> JsonText.stripNulls(a.text(0)), VARCHAR);
    add("json_children", VARCHAR, a -> JsonText.children(a.text(0), a.text(1)), VARCHAR, VARCHAR);
    add(
        "json_path",
        VARCHAR,
        a -> JsonText.find(a.text(0), JsonText.strings(a.text(1))),
        VARCHAR,
        VARCHAR);
    add(
        "json_path_text",
        VARCHAR,
        a -> JsonText.findText(a.text(0), JsonText.strings(a.text(1))),
        VARCHAR,
        VARCHAR);
    add("interval_text", VARCHAR, a -> IntervalLiteral.findText(a.text(0)), VARCHAR);
    add("jsonb", VARCHAR, a -> Jsonb.parse(a.text(0)).print(false), VARCHAR);
    add("jsonb_pretty", VARCHAR, a -> Jsonb.parse(a.text(0)).print(true), VARCHAR);
    add(
        "jsonb_strip_nulls",
        VARCHAR,
        a -> Jsonb.parse(a.text(0)).stripNulls().print(false),
        VARCHAR);
    add(
        "jsonb_change",
        VARCHAR,
        a ->
            Jsonb.parse(a.text(0))
                .change(
                    JsonText.strings(a.text(1)),
                    Jsonb.parse(a.text(2)),
                    Jsonb.Change.valueOf(a.text(3)))
                .print(false),
        VARCHAR,
        VARCHAR,
        VARCHAR,
        VARCHAR);
  }

  private JavaFunctions() {}

  /** Returns the function whose name, with the prefix {@code weir_}, is given; null if none. */
  public static @Nullable JavaFunction find(String name) {
    return FUNCTIONS.get(name);
  }

  /** Adds a function whose first parameters are a string, a pattern, flags and a start position. */
  private static void addSearch(
      String name,
      JavaFunction.Type result,
      Function<JavaFunction.Arguments, @Nullable Object> body,
      JavaFunction.Type... further) {
    add(
        name,
        result,
        body,
        Stream.concat(Stream.of(VARCHAR, VARCHAR, VARCHAR, BIGINT), Stream.of(further))
            .toArray(JavaFunction.Type[]::new));
  }

  private static RegexMatcher search(JavaFunction.Arguments a) {
    return RegexFunctions.search(a.text(0), a.text(1), a.text(2), a.integer(3));
  }

  private static RegexMatcher searchAll(JavaFunction.Arguments a) {
    return RegexFunctions.searchAll(a.text(0), a.text(1), a.text(2), a.integer(3));
  }

  private static void add(
      String name,
      JavaFunction.Type result,
      Function<JavaFunction.Arguments, @Nullable Object> body,
      JavaFunction.Type... parameters) {
    FUNCTIONS.put(
        "weir_" + name, new JavaFunction("weir_" + name, List.of(parameters), result, body));
  }
}
