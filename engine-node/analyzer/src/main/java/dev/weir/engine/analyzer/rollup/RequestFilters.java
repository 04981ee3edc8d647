package dev.weir.engine.analyzer.rollup;

import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.filter.Expansion;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.sql.SqlText;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The filters of a request as conditions of an aggregate, in place of the views that apply them.
 */
final class RequestFilters {
  private static final String COLUMN = RollupShape.PREFIX + "f";
  private static final Pattern QUOTED_COLUMN =
      Pattern.compile(SqlText.name(COLUMN), Pattern.LITERAL);
  private static final String PARTIAL = "a dashboard filter applies to only some reads of a table";

  private final RollupRequest request;
  private final TimeGrains grains;
  private final Map<Node, Boolean> restricted = new IdentityHashMap<>();

  RequestFilters(RollupRequest request, TimeGrains grains) {
    this.request = request;
    this.grains = grains;
    FilterPlan plan = request.filters();
    Refusal.unless(plan.shared().equals(plan.all()), PARTIAL);
    if (plan.root() != null) {
      findRestricted(plan.root());
    }
  }

  private void findRestricted(Expansion in) {
    for (FromItem item : Expansion.listOwn(in.query(), FromItem.class)) {
      boolean required = !request.filters().at(in, item).isEmpty();
      Boolean elsewhere = restricted.put(item, required);
      Refusal.unless(elsewhere == null || elsewhere == required, PARTIAL);
      Expansion.Reference reference = in.reference(item);
      if (reference != null && reference.target() != null) {
        findRestricted(reference.target());
      }
    }
  }

  /** Returns whether a filter makes an outer join drop the rows without a match on this side. */
  boolean restricts(Node side) {
    return restricted.getOrDefault(side, false);
  }

  boolean applyTo(RelationName relation) {
    return request.filters().all().keySet().stream().anyMatch(key -> key.name().equals(relation));
  }

  /** Adds the filters on a table or view to the scope of its rows. */
  void apply(RelationKey key, RowScope scope) {
    for (TableFilter filter : request.filters().shared().getOrDefault(key, List.of())) {
      Term field = scope.findTerm(List.of(filter.column()));
      if (field == null || filter.values().toString().contains(COLUMN)) {
        throw new Refusal("rollups do not support the filter on " + filter.column());
      }
      String sql =
          request
              .filterSql()
              .apply(new TableFilter(filter.table(), COLUMN, filter.operator(), filter.values()));
      List<String> text = List.of(QUOTED_COLUMN.split("(" + sql + ")", -1));
      List<Term> operands = Collections.nCopies(text.size() - 1, field);
      scope.filters.add(
          Term.of(Term.Kind.COMPARISON, "filter", text, operands)
              .asVariable()
              .withGrain(grains.find(filter, field)));
      scope.rejectsNulls |= !filter.matchesNull();
    }
  }
}
