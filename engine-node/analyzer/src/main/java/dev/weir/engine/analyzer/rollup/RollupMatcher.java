package dev.weir.engine.analyzer.rollup;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.analyzer.syntax.SqlPrinter;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the aggregates of a statement that can be computed from partial aggregates with the same
 * result. Only allow-listed constructs match. Reads no data. Thread-safe.
 */
public final class RollupMatcher {
  private static final int TREE_BYTES_MAX = 1 << 20;
  private static final int DEPTH_MAX = 100;
  private static final long CACHED_CHARACTERS_MAX = 8L << 20;
  private static final Pattern POSITION = Pattern.compile("\\d{1,6}");

  private final TermTypes types;
  private final SqlPrinter printer;

  /** Creates a matcher for the engine in which the parser defines library functions. */
  public RollupMatcher(SyntaxConverter engine) {
    Cache<String, String> responses =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(CACHED_CHARACTERS_MAX)
            .weigher((String input, String output) -> input.length() + output.length())
            .build();
    // The input identifies the query, because it is SQL for a type and JSON for the printer.
    SyntaxConverter cached =
        (query, input) -> responses.get(input, _ -> engine.convert(query, input));
    this.types = new TermTypes(cached);
    this.printer = new SqlPrinter(cached);
  }

  /** Returns whether a statement or any of its views groups rows or calls a supported aggregate. */
  public static boolean hasAggregate(ParsedStatement statement, Resolution resolution) {
    boolean found = hasAggregate(statement);
    for (ResolvedRelation relation : resolution.relations().values()) {
      found =
          found
              || (relation instanceof ResolvedView view
                  && hasAggregate(view.definition().statement()));
    }
    return found;
  }

  private static boolean hasAggregate(ParsedStatement statement) {
    for (Node node : statement.root().findAll(Node.class)) {
      if ((node instanceof Expr.Call call && PartialAggregates.isAggregate(call))
          || (node instanceof Query.Select select && select.grouping() != Query.Grouping.NONE)) {
        return true;
      }
    }
    return false;
  }

  /** Matches every aggregate of a statement and of its views. */
  public RollupPlan match(ParsedStatement statement, Resolution resolution, RollupRequest request) {
    try {
      List<Query.Select> selects = requireSupported(statement);
      Refusal.unless(resolution.macros().isEmpty(), "the statement uses a macro or a named type");
      ScopeReader scopes = new ScopeReader(statement, resolution, request, types);
      List<RollupMatch> matches = new ArrayList<>();
      Set<String> reasons = new LinkedHashSet<>();
      matchEach(selects, null, scopes, matches, reasons);
      for (ResolvedRelation relation : resolution.relations().values()) {
        if (relation instanceof ResolvedView view && hasAggregate(view.definition().statement())) {
          matchView(view, scopes, matches, reasons);
        }
      }
      Refusal.unless(
          matches.size() + reasons.size() > 0,
          "the statement has no aggregate that rollups support");
      if (!matches.isEmpty() || reasons.size() > 1) {
        // This reason is expected for every aggregate over another aggregate.
        reasons.remove(ScopeReader.NOT_ROWS);
      }
      return new RollupPlan(
          matches,
          List.copyOf(reasons),
          rollups -> new StatementRewriter(scopes, printer, null, rollups).rewrite());
    } catch (Refusal refusal) {
      return new RollupPlan(List.of(), List.of(refusal.reason()), null);
    }
  }

  private void matchEach(
      List<Query.Select> selects,
      @Nullable ResolvedView view,
      ScopeReader scopes,
      List<RollupMatch> matches,
      Set<String> reasons) {
    for (Query.Select select : selects) {
      try {
        matches.add(new RollupMatch(new SelectAnalysis(select, view, scopes, types), types));
      } catch (Refusal refusal) {
        reasons.add(refusal.reason());
      } catch (WeirException invalid) {
        // Running the statement reports the error with its position.
        reasons.add("an expression could not be bound");
      }
    }
  }

  private void matchView(
      ResolvedView view, ScopeReader scopes, List<RollupMatch> matches, Set<String> reasons) {
    try {
      Refusal.unless(
          scopes.isReplaceable(view),
          "the aggregate is in a view that is filtered, masked or read by another view");
      List<RollupMatch> own = new ArrayList<>();
      matchEach(requireSupported(view.definition().statement()), view, scopes, own, reasons);
      if (!own.isEmpty()) {
        // A trial prevents building rollups for a view that reads tables in other places too.
        Map<RollupMatch, RollupPlan.Stored> trial = new HashMap<>();
        own.forEach(match -> trial.put(match, new RollupPlan.Stored(match.shape(), "")));
        var unused = new StatementRewriter(scopes, printer, view, trial).rewrite();
        matches.addAll(own);
      }
    } catch (Refusal refusal) {
      reasons.add(refusal.reason());
    } catch (WeirException unprintable) {
      reasons.add("the query of a view could not be rewritten");
    }
  }

  /** Returns the aggregating SELECTs of a statement, or refuses the whole statement. */
  static List<Query.Select> requireSupported(ParsedStatement statement) {
    Refusal.unless(statement.treeBytes() <= TREE_BYTES_MAX, "the statement is too large");
    requireUnreserved(statement.text().text());
    List<Query.Select> selects = new ArrayList<>();
    collect(statement.root(), 0, selects);
    return selects;
  }

  private static void collect(Node node, int depth, List<Query.Select> selects) {
    Refusal.unless(depth <= DEPTH_MAX, "the statement is nested too deeply");
    if (node instanceof Query.Recursive
        || node instanceof FromItem.Pivot
        || node instanceof FromItem.Show) {
      throw new Refusal("rollups do not support recursion, PIVOT or DESCRIBE");
    } else if (node instanceof Expr.Star star) {
      Refusal.unless(!star.columns() || isOrderByAll(star), "rollups do not support COLUMNS");
    } else if (node instanceof Query.OrderBy order
        && order.parent() instanceof Query.SetOperation) {
      // DuckDB looks for such an expression in the select lists, which the rewrite changes.
      for (Expr key : order.keys()) {
        Refusal.unless(key.children().isEmpty(), "a set operation is ordered by an expression");
      }
    } else if (node instanceof Expr.Parameter parameter) {
      Refusal.unless(
          POSITION.matcher(parameter.identifier()).matches(), "the statement has named parameters");
    } else if (node instanceof Expr.Call call) {
      Refusal.unless(!SequenceCalls.isFunction(call.name()), "the statement uses a sequence");
    }
    for (Node child : node.children()) {
      collect(child, depth + 1, selects);
    }
    if (node instanceof Query.Select select && PartialAggregates.occurIn(select)) {
      selects.add(select);
    }
  }

  private static void requireUnreserved(String text) {
    Refusal.unless(
        !text.toLowerCase(Locale.ROOT).contains(RollupShape.PREFIX),
        "the statement contains a name that rollups reserve");
  }

  static boolean isOrderByAll(Node node) {
    return node instanceof Expr.Star star
        && star.parent() instanceof Query.OrderBy order
        && order.keys().size() == 1
        && star.columns()
        && star.children().isEmpty()
        && star.excluded().isEmpty()
        && star.qualifier().isEmpty();
  }
}
