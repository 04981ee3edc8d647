package dev.weir.engine.dialect.query;

import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rewrites calls of functions, and the operators that DuckDB parses as calls. */
final class CallRules {
  /** The functions that return an integer in PostgreSQL, and a bigint in DuckDB. */
  private static final Set<String> COUNTING =
      Set.of("bit_length", "char_length", "character_length", "length", "position", "strpos");

  private final Translation translation;
  private final Patterns patterns;
  private final AggregateRules aggregates;

  CallRules(Translation translation, Query root) {
    this.translation = translation;
    this.patterns = new Patterns(translation);
    this.aggregates = new AggregateRules(translation, root);
  }

  /** Returns whether a name has no qualifier other than {@code pg_catalog}. */
  static boolean isBuiltIn(Expr.Call call) {
    return call.path().size() == 1
        || (call.path().size() == 2 && call.path().getFirst().equals("pg_catalog"));
  }

  /** Returns the call with the name of the function that has PostgreSQL's meaning. */
  static Fragment rename(Expr.Call call, Fragment rebuilt) {
    return FunctionLibrary.findPostgresVariant(call.name(), call.arguments().size())
        .map(rebuilt::withName)
        .orElseGet(() -> call.path().size() == 1 ? rebuilt : rebuilt.withName(call.name()));
  }

  /** Returns the session's database or schema by its name in this dialect; null for other calls. */
  static @Nullable Fragment findSessionName(String function, List<Fragment> arguments) {
    return switch (function + "/" + arguments.size()) {
      case "current_database/0", "current_catalog/0" ->
          Fragment.string(SqlDialect.POSTGRES_DATABASE).cast(Fragment.type("VARCHAR"));
      case "current_schema/0" -> Fragment.call("pg_op_schema", Fragment.call("current_schema"));
      case "current_schemas/1" ->
          Fragment.call("pg_op_schemas", Fragment.call("current_schema"), arguments.getFirst());
      default -> null;
    };
  }

  Operand rewrite(Expr.Call call, Fragment rebuilt) {
    if (!isBuiltIn(call)
        || (call.parent() instanceof FromItem.TableFunction item && item.call() == call)) {
      return Operand.of(rebuilt);
    }
    Fragment match = patterns.rewrite(call, rebuilt);
    if (match != null) {
      return Operand.of(match, Kind.OTHER);
    }
    List<Operand> arguments = translation.get(call.arguments());
    Operand result = null;
    if (call.argumentNames().stream().allMatch(String::isEmpty)) {
      result = aggregates.rewrite(call, rebuilt);
      if (result == null && !call.window() && !call.modified() && call.filter() == null) {
        result = scalar(call, arguments, rebuilt);
      }
    }
    return result == null ? Operand.of(rename(call, rebuilt), JsonRules.resultOf(call)) : result;
  }

  private Operand extreme(Expr.Call call) {
    Operand choice = new Choices(translation).rewrite(call, call.arguments());
    return choice.with(choice.sql().withName(call.name()), choice.kind());
  }

  private @Nullable Operand scalar(Expr.Call call, List<Operand> arguments, Fragment rebuilt) {
    Fragment name = findSessionName(call.name(), Operand.sql(arguments));
    if (name != null) {
      return Operand.of(name);
    }
    if (ArrayRules.isSeries(call)) {
      Fragment list =
          Fragment.call("pg_op_series", Operand.sql(ArrayRules.seriesArguments(arguments)));
      return Operand.of(Fragment.call("unnest", list));
    }
    if (call.name().equals("greatest") || call.name().equals("least")) {
      return extreme(call);
    }
    if (call.name().equals(PostgresSyntax.OVERLAPS)) {
      return Operand.of(
          rebuilt.withArguments(arguments.stream().map(DateTimeRules::asInstant).toList()),
          Kind.OTHER);
    }
    if (call.name().matches("jsonb_(set|insert)") && arguments.size() > 2) {
      List<Fragment> values = new ArrayList<>(Operand.sql(arguments));
      values.set(1, ArrayRules.asList(arguments.get(1)));
      return Operand.of(Fragment.call(call.name(), values), Kind.JSON);
    }
    if (DateTimeRules.isCountOfUnits(call)) {
      return new Operand(rebuilt, Kind.INTERVAL, call.name(), 0);
    }
    if (call.name().equals("length") && arguments.size() == 1 && mayBeBytes(arguments.getFirst())) {
      return arguments.getFirst().in("pg_op_length", Kind.INTEGER);
    }
    if (call.name().equals("scale") && arguments.size() == 1) {
      return scale(call.arguments().getFirst());
    }
    if (COUNTING.contains(call.name())) {
      return Operand.of(rename(call, rebuilt).cast(Fragment.type("INTEGER")), Kind.INTEGER);
    }
    return switch (arguments.size()) {
      case 1 -> unary(call, arguments.getFirst(), rename(call, rebuilt));
      case 2 -> binary(call, arguments.getFirst(), arguments.getLast());
      default -> null;
    };
  }

  /** A decimal has the scale of its type, so only the syntax can show the scale of a value. */
  private Operand scale(Expr argument) {
    boolean declared = argument instanceof Expr.Call call && call.name().equals("trim_scale");
    Expr source = argument;
    if (argument instanceof Expr.Cast cast && translation.get(cast).kind() == Kind.NUMERIC) {
      declared = !cast.type().parameters().isEmpty();
      source = declared ? cast : cast.operand();
    }
    Operand number = translation.get(source).asNumber();
    if (number.kind().isExact() && number.literal() != null) {
      return number.in("scale", Kind.INTEGER);
    }
    if (!declared) {
      translation.warn(
          "scale can differ from PostgreSQL's unless its argument is cast to numeric(p, s): a value has no trailing zeros of its own. Use min_scale.");
    }
    return translation.get(argument).in("scale", Kind.INTEGER);
  }

  private static @Nullable Operand unary(Expr.Call call, Operand value, Fragment renamed) {
    return switch (call.name()) {
      case "-", "+", "abs", "@" ->
          Operand.of(renamed, value.kind().isUntyped() ? Kind.UNKNOWN : value.kind());
      case "ceil", "ceiling", "floor", "round", "trunc" -> Arithmetic.toWhole(call.name(), value);
      case "|/" ->
          value.in(FunctionLibrary.findPostgresVariant("sqrt", 1).orElse("sqrt"), Kind.DOUBLE);
      // DuckDB subtracts from the current date in UTC, not in the session's time zone.
      case "age" ->
          Operand.of(Fragment.call("age", Fragment.call("today"), DateTimeRules.asInstant(value)));
      case "||/" -> value.in("cbrt", Kind.DOUBLE);
      case "sign" ->
          value.kind().isUntyped() ? null : value.in("pg_op_sign", Kind.UNKNOWN).narrowed();
      case "unnest" ->
          Operand.of(
              ArrayRules.isExpansionOfAny(call)
                  ? ArrayRules.elementsOfAny(value)
                  : ArrayRules.unnest(value));
      case "current_time", "current_timestamp", "localtime", "localtimestamp" -> {
        String function = ExpressionRules.findValueFunction(call.name());
        String digits = value.literal();
        yield function == null || digits == null || !digits.matches("\\d")
            ? null
            : Operand.of(
                Casts.roundSeconds(Fragment.call(function), Integer.parseInt(digits)), Kind.OTHER);
      }
      default -> null;
    };
  }

  private @Nullable Operand binary(Expr.Call call, Operand a, Operand b) {
    Operand json = JsonRules.rewrite(call, a, b);
    if (json != null) {
      return json;
    }
    return switch (call.name()) {
      case "+", "-" -> Arithmetic.add(a, call.name(), b);
      case "*" -> Arithmetic.multiply(a, b);
      case "/" -> Arithmetic.divide(a, b);
      case "%", "mod" -> Arithmetic.modulo(a, b);
      case "^", "pow", "power" -> Arithmetic.power(a, b);
      case "round", "trunc" -> Arithmetic.toDigits(call.name(), a, b);
      case "||" -> concatenate(a, b);
      case "array_append", "array_prepend" -> new ArrayRules(translation).extend(call);
      case "nullif" -> Choices.nullIf(a, b);
      case "@>" -> contains(a, b);
      case "<@" -> contains(b, a);
      case "&&" ->
          Operand.of(
              Fragment.infix(
                  ArrayRules.asTypeOf(a, b).sql(), call.name(), ArrayRules.asTypeOf(b, a).sql()),
              Kind.OTHER);
      case "date_part" -> DateTimeRules.part(a, b, translation.isWrittenAs(call, "extract"));
      case "date_trunc" -> DateTimeRules.truncate(a, b);
      case "timezone" -> DateTimeRules.atTimeZone(a, b);
      case PostgresSyntax.XOR -> Operand.of(Fragment.call("xor", a.sql(), b.sql()));
      default -> null;
    };
  }

  private static Operand concatenate(Operand a, Operand b) {
    if (isTextual(a) && isTextual(b)) {
      return Operand.of(Fragment.infix(a.sql(), "||", b.sql()), Kind.TEXT);
    }
    return Operand.of(
        Fragment.call(
            "pg_op_concat",
            UntypedLiterals.readContainer(a, b).sql(),
            UntypedLiterals.readContainer(b, a).sql()),
        a.kind() == Kind.JSON || b.kind() == Kind.JSON ? Kind.JSON : Kind.UNKNOWN);
  }

  private static Operand contains(Operand whole, Operand part) {
    return Operand.of(
        Fragment.call("pg_op_contains", container(whole, part), container(part, whole)),
        Kind.OTHER);
  }

  private static Fragment container(Operand value, Operand other) {
    return value.kind() == Kind.PARAMETER
        ? Fragment.call("pg_op_parameter", value.sql(), other.sql())
        : ArrayRules.asTypeOf(value, other).sql();
  }

  private static boolean mayBeBytes(Operand value) {
    return value.kind() == Kind.UNKNOWN || value.kind() == Kind.OTHER;
  }

  private static boolean isTextual(Operand value) {
    return value.kind() == Kind.TEXT || value.kind() == Kind.STRING || value.kind() == Kind.INTEGER;
  }
}
