package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.dialect.literal.DateTimeLiteral;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.engine.dialect.literal.TimeZones;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Rewrites {@code extract}, {@code date_part}, {@code date_trunc} and AT TIME ZONE. */
final class DateTimeRules {
  /** Holds every integer field, and is still stored in 64 bits. */
  private static final Fragment FIELD_TYPE = Fragment.type("DECIMAL", 18, 0);

  private DateTimeRules() {}

  /**
   * @param exact whether the call is {@code extract}, which returns a numeric and not a float
   */
  static Operand part(Operand field, Operand source, boolean exact) {
    String name = field.string();
    if (name == null) {
      return Operand.of(Fragment.call("pg_op_date_part", field.sql(), source.sql()), Kind.DOUBLE);
    }
    // The other fields of infinity are NULL in PostgreSQL too.
    boolean monotonic = name.matches("(?i)epoch|y.*|isoyear|dec.*|c.*|mils?|millenni.*|julian");
    String cyclic = name.matches("(?i)quarters?") ? "pg_op_part_once" : "date_part";
    String function = !monotonic ? cyclic : exact ? "pg_op_finite_part" : "pg_op_float_part";
    Fragment part = Fragment.call(function, field.sql(), source.sql());
    Fragment value =
        switch (name.toLowerCase(Locale.ROOT)) {
          case "epoch" -> exact ? Fragment.call("pg_op_epoch", source.sql()) : part;
          case "second", "seconds", "sec", "secs", "s" -> microseconds(source, ".000001");
          case "millisecond", "milliseconds", "ms", "msec", "msecs", "msecond", "mseconds" ->
              microseconds(source, ".001");
          case "julian" -> exact ? Fragment.call("pg_op_numeric", part) : part;
          default -> exact ? part.cast(FIELD_TYPE) : part;
        };
    return exact
        ? Operand.of(value, Kind.NUMERIC)
        : Operand.of(value.cast(Types.DOUBLE), Kind.DOUBLE);
  }

  static Operand truncate(Operand field, Operand source) {
    String name = field.string();
    boolean same = name != null && !name.matches("(?i)c|cent.*|mil|mils|millenni.*");
    return Operand.of(
        same
            ? Fragment.call("date_trunc", field.sql(), Fragment.call("pg_op_moment", source.sql()))
            : Fragment.call("pg_op_date_trunc", field.sql(), source.sql()));
  }

  static Operand atTimeZone(Operand zone, Operand source) {
    String name = zone.string();
    Fragment value = asInstant(source);
    if (name == null) {
      return Operand.of(Fragment.call("pg_op_at_zone", zone.sql(), value), Kind.OTHER);
    }
    Integer offset = TimeZones.findOffset(name);
    return Operand.of(
        offset == null
            ? Fragment.call("timezone", zone.sql(), Fragment.call("pg_op_moment", value))
            : Fragment.call(
                "pg_op_at_offset",
                IntervalLiteral.of(0, 0, TimeUnit.SECONDS.toMicros(offset)),
                value),
        Kind.OTHER);
  }

  /** Converts a string literal to the type that PostgreSQL prefers among dates and times. */
  static Fragment asInstant(Operand value) {
    String text = value.string();
    return text == null
        ? value.sql()
        : DateTimeLiteral.rewrite(text, "timestamptz").cast(Types.TIMESTAMPTZ);
  }

  private static Fragment microseconds(Operand source, String unit) {
    Fragment count = Fragment.call("date_part", Fragment.string("microseconds"), source.sql());
    return Fragment.infix(
        count.cast(Fragment.type("DECIMAL", 19, 0)),
        "*",
        Fragment.literal(Expr.LiteralKind.NUMERIC, unit));
  }

  /** Returns whether an expression is DuckDB's expansion of the form {@code INTERVAL 90 DAY}. */
  static boolean isCountOfUnits(Expr expression) {
    return expression instanceof Expr.Call call
        && call.name().matches("to_(year|month|week|day|hour|minute|second)s");
  }
}
