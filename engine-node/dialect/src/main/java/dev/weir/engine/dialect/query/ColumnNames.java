package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import org.jspecify.annotations.Nullable;

/** Derives the name that PostgreSQL gives a result column without an alias. */
final class ColumnNames {
  private static final String UNNAMED = "?column?";

  private final Translation translation;
  private final Types types;
  private final Patterns patterns;

  ColumnNames(Translation translation) {
    this.translation = translation;
    this.types = new Types(translation);
    this.patterns = new Patterns(translation);
  }

  String of(Expr item) {
    String name = item.alias().isEmpty() ? find(item) : item.alias();
    if (name != null) {
      return name;
    }
    for (Expr inner = item; inner != null; inner = namingOperand(inner)) {
      if (inner instanceof Expr.Cast cast) {
        return types.internalName(cast.type());
      } else if (inner instanceof Expr.Case) {
        return "case";
      }
    }
    return UNNAMED;
  }

  /** Returns the name that an enclosing cast or CASE retains, if there is one. */
  private @Nullable String find(Expr item) {
    Expr inner = item;
    for (Expr next = inner; next != null; next = namingOperand(next)) {
      inner = next;
    }
    return switch (inner) {
      case Expr.Column column -> column.path().getLast();
      case Expr.Call call -> function(call);
      case Expr.Cast _ -> "date";
      case Expr.Subquery subquery -> subquery(subquery);
      case Expr.Operation operation ->
          switch (operation.operator()) {
            case COALESCE -> "coalesce";
            case GROUPING -> "grouping";
            case ARRAY -> "array";
            case FIELD ->
                operation.operands().getLast() instanceof Expr.Literal field ? field.text() : null;
            default -> null;
          };
      default -> null;
    };
  }

  private @Nullable Expr namingOperand(Expr expression) {
    return switch (expression) {
      // DuckDB parses date(x) as a cast.
      case Expr.Cast cast ->
          translation.isWrittenAs(cast, "date(") && !Translation.isWritten(cast.type())
              ? null
              : cast.operand();
      case Expr.Case choice -> choice.results().getLast();
      case Expr.Operation operation ->
          switch (operation.operator()) {
            case SUBSCRIPT, SLICE -> operation.operands().getFirst();
            default -> null;
          };
      // COLLATE
      case Expr.Other other when other.children().size() == 1 -> (Expr) other.children().getFirst();
      default -> null;
    };
  }

  private @Nullable String function(Expr.Call call) {
    String name = call.name();
    if (!Character.isLetter(name.charAt(0)) || patterns.isOperator(call)) {
      return null;
    }
    return switch (name) {
      case "count_star" -> "count";
      case "date_part" -> translation.isWrittenAs(call, "extract") ? "extract" : name;
      case "trim" -> "btrim";
      case "quantile_cont", "quantile_disc" -> name.replace("quantile", "percentile");
      case PostgresSyntax.OVERLAPS -> "overlaps";
      default -> name;
    };
  }

  private @Nullable String subquery(Expr.Subquery subquery) {
    if (subquery.exists() || subquery.operand() != null) {
      return subquery.exists() ? "exists" : null;
    }
    if (translation.isWrittenAs(subquery, "array")) {
      return "array";
    }
    Query query = subquery.query();
    while (query instanceof Query.SetOperation operation) {
      query = operation.operands().getFirst();
    }
    if (!(query instanceof Query.Select select)) {
      return UNNAMED;
    }
    return select.from() instanceof FromItem.Values ? "column1" : of(select.items().getFirst());
  }
}
