package dev.weir.engine.analyzer.filter;

import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach.Effect;
import dev.weir.engine.analyzer.filter.Expansion.Place;
import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.filter.Expansion.Step;
import dev.weir.engine.analyzer.syntax.Attributes;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows one filter from the references that it restricts to the statement's result, and finds the
 * outer joins whose rows it must restrict too.
 */
final class Propagation {
  private final @Nullable Effect effect;
  private final Set<Topic> doubts = EnumSet.noneOf(Topic.class);
  private final Set<Place> restrictedSides = new LinkedHashSet<>();

  /** The nodes that contain a restricted reference. */
  private final Set<Place> filtered = new HashSet<>();

  /** The nodes whose rows are aggregates of a restricted reference. */
  private final Set<Place> summaries = new HashSet<>();

  /** The nodes that pass on the rows of a restricted reference without aggregating them. */
  private final Set<Place> details = new HashSet<>();

  /**
   * Follows a filter.
   *
   * @param effect the author's choice; null if there is none
   */
  Propagation(List<Reference> restricted, @Nullable Effect effect) {
    this.effect = effect;
    restricted.forEach(this::mark);
    if (effect != Effect.MATCHES) {
      restricted.forEach(this::follow);
    }
  }

  /** Returns the null-supplying sides whose joins must drop the rows that lose their match. */
  Set<Place> restrictedSides() {
    return restrictedSides;
  }

  Set<Topic> doubts() {
    return doubts;
  }

  private void mark(Reference reference) {
    boolean summarized = false;
    for (Step step : reference.path()) {
      Place child = new Place(step.in(), step.child());
      filtered.add(child);
      (summarized ? summaries : details).add(child);
      summarized |= step.node() instanceof Query.Select select && Aggregates.summarizes(select);
    }
  }

  private void follow(Reference reference) {
    boolean modelJoin = false;
    for (Step step : reference.path()) {
      modelJoin |= Roles.modelJoin(step.child()).isPresent();
      boolean restricts =
          switch (step.node()) {
            case FromItem.Join join when OuterJoin.suppliesNulls(join, step.child()) ->
                throughOuterJoin(step, join, modelJoin);
            case FromItem.Join join
                when join.type() == FromItem.JoinType.ANTI && step.child() == join.right() ->
                stop(Topic.ANTI_JOIN);
            case FromItem.Join join when step.child() == join.condition() ->
                switch (join.type()) {
                  case INNER, SEMI -> true;
                  case ANTI -> stop(Topic.ANTI_JOIN);
                  case LEFT, RIGHT, FULL, OTHER -> stop(Topic.UNMATCHED_RETAINED);
                };
            case Expr.Subquery subquery -> throughSubquery(step.in(), subquery);
            case Query.SetOperation operation
                when step.child() != operation.operands().getFirst()
                    && Attributes.of(operation).strings().contains("EXCEPT") ->
                stop(Topic.ANTI_JOIN);
            default -> true;
          };
      if (!restricts) {
        return;
      }
      modelJoin &= !(step.node() instanceof FromItem.Join);
    }
  }

  private boolean throughOuterJoin(Step step, FromItem.Join join, boolean modelJoin) {
    Expansion in = step.in();
    Place side = new Place(in, step.child());
    FromItem preserved = step.child() == join.left() ? join.right() : join.left();
    Place other = new Place(in, preserved);
    if (modelJoin) {
      return restrict(side, join);
    }
    // The choice of rows applies to a summary that lacks a table of the preserved side. A summary
    // of
    // all of them may be a ranking, whose unmatched rows form the group "Other".
    boolean ownSummary =
        details.contains(other)
            && summaries.contains(side)
            && (effect != Effect.ROWS
                || in.listRelations(step.child()).containsAll(in.listRelations(preserved)));
    // A generated series, or a join of filtered rows with their own summary, needs no change.
    if (!in.readsRelation(preserved)
        || ownSummary
        || (summaries.contains(other) && !hasUnfilteredRows(in, preserved))) {
      return false;
    }
    if (effect == Effect.ROWS) {
      return restrict(side, join);
    }
    // In a self-join, such as with the previous day, both sides are facts.
    if (filtered.contains(new Place(in, preserved.leaves().getFirst()))) {
      return stop(Topic.UNMATCHED_RETAINED);
    }
    OuterJoin outer = new OuterJoin(in, join, (FromItem) step.child());
    return switch (outer.purpose(summaries.contains(side))) {
      case DIMENSION -> {
        // The rows of a generated series that have no facts are lost too.
        if (Expansion.listOwn(preserved, FromItem.Join.class).stream()
            .anyMatch(
                inner ->
                    inner.type() == FromItem.JoinType.LEFT && !in.readsRelation(inner.left()))) {
          doubts.add(Topic.UNMATCHED_REMOVED);
        }
        yield restrict(side, join);
      }
      case FACTS -> stop(Topic.UNMATCHED_RETAINED);
      case EXCLUSION -> stop(Topic.ANTI_JOIN);
      case UNKNOWN -> {
        doubts.add(Topic.UNMATCHED_REMOVED);
        yield restrict(side, join);
      }
    };
  }

  /** Returns whether a FROM item or query passes on the rows of a table that is not filtered. */
  private boolean hasUnfilteredRows(Expansion in, Node node) {
    Reference reference = in.reference(node);
    if (reference != null) {
      Expansion target = reference.target();
      boolean restricted = filtered.contains(new Place(in, node));
      return target == null
          ? reference.key() != null && !restricted
          : hasUnfilteredRows(target, target.query());
    }
    if (node instanceof Query.Select select) {
      return !Aggregates.summarizes(select) && hasUnfilteredRows(in, select.from());
    }
    List<? extends Node> inputs =
        node instanceof FromItem.Join join ? join.leaves() : node.children();
    return inputs.stream()
        .filter(input -> input instanceof FromItem || input instanceof Query)
        .anyMatch(input -> hasUnfilteredRows(in, input));
  }

  private boolean restrict(Place side, FromItem.Join join) {
    // In ASOF and POSITIONAL joins, removing rows changes which rows match.
    if (join.pairing() == FromItem.Pairing.OTHER || side.in().scopes().listMerged(join).isEmpty()) {
      return stop(Topic.UNSUPPORTED);
    }
    restrictedSides.add(side);
    return true;
  }

  private boolean throughSubquery(Expansion in, Expr.Subquery subquery) {
    boolean negated = false;
    Node clause = subquery;
    while (!(clause.parent() instanceof Query || clause.parent() instanceof FromItem)) {
      clause = clause.parent();
      negated ^= clause instanceof Expr.Operation not && not.operator() == Operator.NOT;
    }
    boolean scalar = !subquery.exists() && subquery.children().size() == 1;
    Query.Select select = clause.parent() instanceof Query.Select found ? found : null;
    boolean condition = select == null || clause == select.where() || clause == select.having();
    if (!scalar && condition) {
      return !negated || stop(Topic.ANTI_JOIN);
    }
    // A value for each row is like an outer join, unless the filter restricts those rows as well.
    boolean perRow =
        select != null
            && in.readsRelation(select.from())
            && !filtered.contains(new Place(in, select.from()))
            && (!scalar || isCorrelated(in, subquery.query()));
    return perRow && stop(Topic.UNMATCHED_RETAINED);
  }

  /** Detects a column in WHERE that is not from the query's own FROM clause. */
  private boolean isCorrelated(Expansion in, Query query) {
    return Expansion.listOwn(query, Query.Select.class).stream()
        .anyMatch(
            select ->
                Expr.findOwn(select.where(), Expr.Column.class).stream()
                    .filter(column -> !JoinColumns.name(column).startsWith("current_"))
                    .anyMatch(
                        column ->
                            in.scopes().findOwner(select.from().leaves(), column.path()) == null));
  }

  /** Ends the propagation with a doubt, which the choice of rows cannot resolve. */
  private boolean stop(Topic doubt) {
    doubts.add(effect == null ? doubt : Topic.UNSUPPORTED);
    return false;
  }
}
