package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Predicts from the syntax whether a statement or one of its views selects intervals. Names are not
 * scoped, so the prediction can be wrong in both directions and may only affect performance.
 */
public final class IntervalPrediction {
  private static final Pattern RETURNS_INTERVAL =
      Pattern.compile("(pg_)?(age|to_[a-z]+s|(make|normalized)_interval|justify_\\w+)");
  private static final Pattern RETURNS_TIMESTAMP =
      Pattern.compile(
          "(pg_(op_)?)?(now|\\w*timestamp(tz)?|(try_)?strptime|date_?(trunc|add|bin)|time_bucket"
              + "|range|(generate_)?series)");
  private static final Pattern RETURNS_OTHER =
      Pattern.compile(
          "(pg_(op_)?)?(count|epoch\\w*|date_?(part|diff|sub)|part(_once)?|strftime|to_char|text"
              + "|year|quarter|month|week|day\\w*|isodow|hour|minute|second)");

  private enum Kind {
    INTERVAL,
    TIMESTAMP,
    OTHER
  }

  private final Map<String, Kind> byName =
      new HashMap<>(Map.of("current_timestamp", Kind.TIMESTAMP));
  private final IdentityHashMap<Node, Kind> byNode = new IdentityHashMap<>();

  private IntervalPrediction() {}

  public static boolean selectsIntervals(ParsedStatement statement, Resolution resolution) {
    IntervalPrediction prediction = new IntervalPrediction();
    for (ResolvedRelation relation : resolution.relations().values()) {
      if (relation instanceof ResolvedSource source) {
        prediction.addColumns(source);
      }
    }
    List<Expr> operandsFirst = resolution.findAll(statement, Expr.class).reversed();
    int names = prediction.byName.size();
    // An alias can be visited after its use.
    return prediction.visit(operandsFirst)
        || (prediction.byName.size() > names && prediction.visit(operandsFirst));
  }

  private void addColumns(ResolvedSource source) {
    for (NestedField column : source.schema().columns()) {
      LogicalType type =
          source instanceof ResolvedTable table
              ? ColumnTypes.find(column, table.metadata().properties())
              : null;
      boolean interval = type != null && type.kind() == LogicalType.Kind.INTERVAL;
      addName(column.name(), interval ? Kind.INTERVAL : ofType(column.type().typeId().name()));
    }
  }

  private void addName(String name, Kind kind) {
    if (kind != Kind.OTHER && !name.isEmpty()) {
      byName.putIfAbsent(name.toLowerCase(Locale.ROOT), kind);
    }
  }

  /** Returns whether one of the expressions is a selected interval. */
  private boolean visit(List<Expr> expressions) {
    for (Expr expression : expressions) {
      Kind kind = infer(expression);
      if (kind == Kind.INTERVAL && expression.parent() instanceof Query.Select) {
        return true;
      }
      byNode.put(expression, kind);
      addName(expression.alias(), kind);
    }
    return false;
  }

  private Kind infer(Expr expression) {
    return switch (expression) {
      case Expr.Column column ->
          byName.getOrDefault(column.path().getLast().toLowerCase(Locale.ROOT), Kind.OTHER);
      case Expr.Star _ -> byName.containsValue(Kind.INTERVAL) ? Kind.INTERVAL : Kind.OTHER;
      case Expr.Cast cast -> ofType(cast.type().name().toUpperCase(Locale.ROOT));
      case Expr.Case choice -> firstKnown(choice.results());
      case Expr.Call call -> ofCall(call.name().toLowerCase(Locale.ROOT), call.arguments());
      case Expr.Operation operation ->
          switch (operation.operator()) {
            case COALESCE, ARRAY, SUBSCRIPT, SLICE, FIELD -> firstKnown(operation.operands());
            default -> Kind.OTHER;
          };
      default -> Kind.OTHER;
    };
  }

  private Kind ofCall(String name, List<Expr> arguments) {
    Kind first = firstKnown(arguments);
    boolean subtracts = name.equals("-") || name.startsWith("pg_op_subtract");
    boolean adds = name.equals("+") || name.startsWith("pg_op_add");
    if ((subtracts || adds) && arguments.size() == 2 && first != Kind.OTHER) {
      long intervals = arguments.stream().filter(each -> byNode.get(each) == Kind.INTERVAL).count();
      return intervals == 2 || (subtracts && intervals == 0) ? Kind.INTERVAL : Kind.TIMESTAMP;
    }
    if (RETURNS_INTERVAL.matcher(name).matches()) {
      return Kind.INTERVAL;
    }
    if (RETURNS_TIMESTAMP.matcher(name).matches()) {
      return Kind.TIMESTAMP;
    }
    return first == Kind.OTHER || RETURNS_OTHER.matcher(name).matches() ? Kind.OTHER : first;
  }

  private Kind firstKnown(List<Expr> expressions) {
    for (Expr expression : expressions) {
      Kind kind = byNode.getOrDefault(expression, Kind.OTHER);
      if (kind != Kind.OTHER) {
        return kind;
      }
    }
    return Kind.OTHER;
  }

  private static Kind ofType(String name) {
    if (name.startsWith("INTERVAL")) {
      return Kind.INTERVAL;
    }
    return name.contains("TIME") ? Kind.TIMESTAMP : Kind.OTHER;
  }
}
