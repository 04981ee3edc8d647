package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.function.NumericPlaces;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.literal.ArrayLiteral;
import dev.weir.engine.dialect.literal.DateTimeLiteral;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rewrites casts and typed literals. A cast of a parameter stays, so that its type is inferred. */
final class Casts {
  private static final int SECOND_DIGITS = 6;

  private final Translation translation;
  private final Types types;

  Casts(Translation translation) {
    this.translation = translation;
    this.types = new Types(translation);
  }

  Operand rewrite(Expr.Cast cast, Fragment rebuilt) {
    if (cast.tryCast() || !Translation.isWritten(cast)) {
      return Operand.of(
          rebuilt, cast.type().isList() ? Kind.OTHER : kind(types.internalName(cast.type())));
    }
    return cast(cast.operand(), cast.type());
  }

  /** Rounds the seconds of a timestamp, time or interval. */
  static Fragment roundSeconds(Fragment value, int digits) {
    return digits >= SECOND_DIGITS
        ? value
        : Fragment.call(
            "pg_op_round_seconds",
            value,
            Fragment.integer((long) Math.pow(10, SECOND_DIGITS - digits)));
  }

  /** Converts a number to a decimal type as PostgreSQL does, which rounds a float first. */
  static Operand toDecimal(Operand value, Fragment type) {
    return value.with(digits(value).cast(type), Kind.NUMERIC);
  }

  private static Fragment digits(Operand value) {
    return value.kind().mayBeFloat() ? Fragment.call("pg_op_digits", value.sql()) : value.sql();
  }

  Operand cast(Expr operand, Expr.TypeName type) {
    Operand value = translation.get(operand);
    if (!type.isList()) {
      return isUnbounded(type)
          ? value.with(unbounded(value, findPlaces(operand)), Kind.NUMERIC)
          : scalar(value, type, !Translation.isWritten(operand));
    }
    Expr.TypeName element = type;
    while (element.isList()) {
      element = Types.element(element);
    }
    Expr.TypeName scalar = element;
    String text = value.string();
    if (text != null && text.stripLeading().startsWith("{")) {
      ArrayLiteral array = ArrayLiteral.parse(text);
      if (!array.isEmpty()) {
        Fragment list = array.toList(each -> scalar(Operand.string(each), scalar, false).sql());
        if (isUnbounded(scalar) && NumericPlaces.changes(text)) {
          list = watched(list, NumericPlaces.ALL);
        }
        return Operand.of(
            array.isNested() ? list : list.cast(Fragment.listType(translation.get(scalar).sql())),
            Kind.OTHER);
      }
      value = Operand.of(Fragment.call("list_value"));
    } else if (operand instanceof Expr.Operation array
        && array.operator() == Operator.ARRAY
        && !array.operands().isEmpty()) {
      Fragment list =
          Fragment.call(
              "list_value",
              array.operands().stream()
                  .map(each -> cast(each, isConstructor(each) ? type : scalar).sql())
                  .toList());
      return Operand.of(list, Kind.OTHER);
    }
    String name = types.internalName(type);
    if (text == null && !value.kind().isUntyped()) {
      if (kind(name) == Kind.TEXT) {
        value = value.in("pg_op_texts", Kind.OTHER);
      } else if (findRange(name) instanceof FloatRange range) {
        value = range.checkArrayCast(value);
      } else if (kind(name) == Kind.NUMERIC) {
        Fragment digits = Fragment.call("pg_op_digits_each", value.sql());
        value =
            value.with(
                isUnbounded(scalar) ? watched(digits, NumericPlaces.ALL) : digits, Kind.OTHER);
      }
    }
    Fragment list = value.sql().cast(translation.get(type).sql());
    int length = name.equals("varchar") ? Types.parameter(scalar, 0, 0) : 0;
    return value.with(
        length == 0 ? list : Fragment.call("pg_op_left_each", list, Fragment.integer(length)),
        Kind.OTHER);
  }

  private static @Nullable FloatRange findRange(String type) {
    return switch (type) {
      case "float4" -> FloatRange.REAL;
      case "float8" -> FloatRange.DOUBLE;
      default -> null;
    };
  }

  private static boolean isConstructor(Expr expression) {
    return expression instanceof Expr.Operation array && array.operator() == Operator.ARRAY;
  }

  /**
   * @param typedLiteral whether the form is {@code type 'text'}
   */
  private Operand scalar(Operand value, Expr.TypeName type, boolean typedLiteral) {
    String name = types.internalName(type);
    Fragment target = translation.get(type).sql();
    if (findRange(name) instanceof FloatRange range) {
      Operand checked = range.checkCast(value);
      return checked.with(checked.sql().cast(target), kind(name));
    }
    Kind from = value.kind();
    boolean mayBeText = from == Kind.UNKNOWN || from == Kind.TEXT || from == Kind.STRING;
    String text = value.string();
    Fragment plain = value.sql().cast(target);
    Fragment result =
        switch (name) {
          case "text", "varchar", "name" -> truncate(text(value), Types.parameter(type, 0, 0));
          case "char" -> truncate(text(value), 1);
          case "bpchar" -> {
            boolean unlimited = typedLiteral || type.name().endsWith("BPCHAR");
            Fragment cut = truncate(text(value), Types.parameter(type, 0, unlimited ? 0 : 1));
            yield Fragment.call("rtrim", cut, Fragment.string(" "));
          }
          case "numeric" ->
              type.parameters().isEmpty()
                  ? unbounded(value, NumericPlaces.ALL)
                  : toDecimal(value, target).sql();
          case "int2", "int4", "int8" -> integer(value, mayBeText).cast(target);
          case "bool" -> mayBeText ? Fragment.call("pg_op_boolean", value.sql()) : plain;
          case "bytea" -> mayBeText ? bytes(value) : plain;
          case "jsonb" -> Fragment.call("pg_jsonb", value.sql());
          case "date", "timestamp", "timestamptz", "time", "timetz" ->
              roundSeconds(
                  (text == null ? temporal(value, name).sql() : DateTimeLiteral.rewrite(text, name))
                      .cast(target),
                  Types.parameter(type, 0, SECOND_DIGITS));
          case "interval" -> interval(value, type, plain);
          default -> plain;
        };
    boolean guarded = mayBeText && text == null && name.matches("date|time.*");
    boolean oneField =
        name.equals("interval") && text != null && text.matches("[+-]?\\d+ ?[a-zA-Z]*");
    return new Operand(
        result, kind(name), oneField ? text : null, value.repeats() + (guarded ? 1 : 0));
  }

  /** PostgreSQL rounds a JSON number as a numeric, and DuckDB as a float. */
  private static Fragment integer(Operand value, boolean mayBeText) {
    String text = value.string();
    if (mayBeText && (text == null || !text.matches("-?\\d+"))) {
      return Fragment.call("pg_op_integer", value.sql());
    }
    return value.kind() == Kind.JSON ? value.sql().cast(Types.UNBOUNDED) : value.sql();
  }

  private static Operand temporal(Operand value, String type) {
    return type.equals("time") && !value.kind().isUntyped()
        ? isoText(value).in("pg_op_local", Kind.UNKNOWN)
        : isoText(value);
  }

  /** An INSERT can have thousands of literals, and each call of the macro takes a millisecond. */
  private static Fragment bytes(Operand value) {
    String text = value.string();
    return text != null && text.length() % 2 == 0 && text.matches("\\\\x\\p{XDigit}*+")
        ? Fragment.call("unhex", Fragment.string(text.substring(2)))
        : Fragment.call("pg_op_bytea", value.sql());
  }

  private static Operand isoText(Operand value) {
    return value.kind() == Kind.UNKNOWN || value.kind() == Kind.TEXT
        ? Operand.guarded("pg_op_iso", value.kind(), value)
        : value;
  }

  private static Fragment text(Operand value) {
    boolean same =
        value.kind().isUntyped() || value.kind() == Kind.TEXT || value.kind() == Kind.INTEGER;
    return same ? value.sql().cast(Types.TEXT) : Fragment.call("pg_op_text", value.sql());
  }

  private static Fragment truncate(Fragment text, int length) {
    return length == 0 ? text : Fragment.call("left", text, Fragment.integer(length));
  }

  private boolean isUnbounded(Expr.TypeName type) {
    return type.parameters().isEmpty() && types.internalName(type).equals("numeric");
  }

  /**
   * Returns the decimal places of a cast's operand that matter, which are fewer in {@code
   * round(x::numeric, 2)}; null if the statement itself rounds the operand to 18 places.
   */
  private @Nullable Integer findPlaces(Expr operand) {
    if (!(operand.parent() instanceof Expr.Cast cast
        && cast.parent() instanceof Expr.Call call
        && call.name().matches("round|trunc")
        && CallRules.isBuiltIn(call)
        && !mayBeGroupKey(cast))) {
      return NumericPlaces.ALL;
    }
    String places =
        call.arguments().size() == 1
            ? "0"
            : call.arguments().getLast() instanceof Expr.Literal literal ? literal.text() : "";
    if (places.equals("18") && call.name().equals("round")) {
      return null;
    }
    return places.matches("-?\\d\\d?")
        ? Math.clamp(Integer.parseInt(places), 0, NumericPlaces.ALL)
        : NumericPlaces.ALL;
  }

  /** A cast that a query groups by needs the same translation wherever it occurs. */
  private boolean mayBeGroupKey(Expr.Cast cast) {
    return Stream.<Node>iterate(cast, Objects::nonNull, Node::parent)
        .flatMap(
            node ->
                node instanceof Query.Select select && select.grouping() != Query.Grouping.NONE
                    ? Stream.concat(select.groupBy().stream(), select.items().stream())
                    : Stream.empty())
        .anyMatch(
            key ->
                key instanceof Expr.Cast other
                    && isUnbounded(other.type())
                    && listNames(other).equals(listNames(cast)));
  }

  /** Lists the unqualified columns and the functions of an expression. */
  private static List<String> listNames(Expr expression) {
    return Stream.concat(
            expression.findAll(Expr.Column.class).stream().map(column -> column.path().getLast()),
            expression.findAll(Expr.Call.class).stream().map(Expr.Call::name))
        .map(name -> name.toLowerCase(Locale.ROOT))
        .toList();
  }

  private static Fragment watched(Fragment value, int places) {
    return Fragment.call("pg_op_watched", value, Fragment.integer(places));
  }

  /**
   * A literal that the type for unbounded numbers cannot hold retains its own type. Any other value
   * causes a warning if the cast changes it.
   */
  private static Fragment unbounded(Operand value, @Nullable Integer places) {
    Operand number = value.asNumber();
    if (number.kind().isExact() && number.literal() != null) {
      BigDecimal decimal = new BigDecimal(number.literal()).stripTrailingZeros();
      if (decimal.scale() > Types.UNBOUNDED_SCALE
          || decimal.precision() - decimal.scale() > Types.DIGITS_MAX - Types.UNBOUNDED_SCALE) {
        return number.sql();
      }
      return value.sql().cast(Types.UNBOUNDED);
    }
    Kind from = value.kind();
    if (places == null || from == Kind.INTEGER || from == Kind.NULL || from == Kind.PARAMETER) {
      return digits(value).cast(Types.UNBOUNDED);
    }
    Fragment checked =
        from == Kind.DOUBLE
            ? Fragment.call("pg_op_watched_doubles", value.sql(), Fragment.integer(places))
            : watched(digits(value), places);
    return checked.cast(Types.UNBOUNDED);
  }

  private static Fragment interval(Operand value, Expr.TypeName type, Fragment plain) {
    IntervalLiteral.Field first = field(type, 1);
    IntervalLiteral.Field last = field(type, 2);
    String text = value.string();
    if (text == null && last != IntervalLiteral.Field.SECOND) {
      throw Translation.unsupported(
          "a cast of an expression to an interval with fields",
          "Multiply a literal, as in n * INTERVAL '1 day', or use date_trunc.");
    }
    return roundSeconds(
        text == null ? plain : IntervalLiteral.parse(text, first, last),
        Types.parameter(type, 0, SECOND_DIGITS));
  }

  private static IntervalLiteral.Field field(Expr.TypeName type, int index) {
    String name =
        index < type.parameters().size()
                && type.parameters().get(index) instanceof Expr.Literal literal
            ? literal.text().toUpperCase(Locale.ROOT)
            : "";
    for (IntervalLiteral.Field field : IntervalLiteral.Field.values()) {
      if (field.name().equals(name)) {
        return field;
      }
    }
    return IntervalLiteral.Field.SECOND;
  }

  private static Kind kind(String type) {
    return switch (type) {
      case "int2", "int4", "int8" -> Kind.INTEGER;
      case "numeric" -> Kind.NUMERIC;
      case "float8" -> Kind.DOUBLE;
      case "text", "varchar", "bpchar", "char", "name" -> Kind.TEXT;
      case "interval" -> Kind.INTERVAL;
      case "bool", "date", "timestamp", "timestamptz", "time", "timetz", "uuid", "bytea" ->
          Kind.OTHER;
      case "json", "jsonb" -> Kind.JSON;
      default -> Kind.UNKNOWN;
    };
  }
}
