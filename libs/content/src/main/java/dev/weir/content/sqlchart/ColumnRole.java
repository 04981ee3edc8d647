package dev.weir.content.sqlchart;

import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.FilterReach.ModelRole;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The role from which a result column takes its values, where a SELECT joins a table several times.
 * Other charts recognize it by the columns that join it. An alias such as {@code a} can mean
 * anything there, so it identifies the role only if those columns do not.
 */
public record ColumnRole(ModelRole own, List<ModelRole> others) {
  private static final int DEPTH_MAX = 20;

  /** With more siblings, only aliases identify roles: each sibling's keys cost a scan of FROM. */
  private static final int SIBLINGS_MAX = 20;

  /** Returns the reach of a filter that restricts only this role. */
  public FilterReach narrow(FilterReach reach) {
    return new FilterReach(reach.selection(), reach.roles(), reach.effect(), own, others);
  }

  /** Returns the role of an entry of a FROM clause; empty if no other has the same rows. */
  static Optional<ColumnRole> of(Relation relation, Select select) {
    // Many entries can read one CTE. The keys are identities, because a query's hash has its scope.
    Map<Select.Subquery, String> origins = new IdentityHashMap<>();
    String origin = origin(relation, origins, 0);
    List<Relation> siblings =
        Relation.list(select).stream()
            .filter(other -> !other.name().equalsIgnoreCase(relation.name()))
            .filter(other -> origin(other, origins, 0).equalsIgnoreCase(origin))
            .toList();
    if (siblings.isEmpty() || comparesGroups(relation, siblings, select)) {
      return Optional.empty();
    }
    List<Relation> all = Stream.concat(Stream.of(relation), siblings.stream()).toList();
    List<List<String>> keys =
        all.stream()
            .map(each -> siblings.size() > SIBLINGS_MAX ? List.<String>of() : keys(each, select))
            .toList();
    List<ModelRole> roles = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      List<String> own = keys.get(i);
      boolean distinct = !own.isEmpty() && keys.indexOf(own) == keys.lastIndexOf(own);
      roles.add(new ModelRole(distinct ? "" : all.get(i).name(), own));
    }
    return Optional.of(new ColumnRole(roles.getFirst(), roles.subList(1, roles.size())));
  }

  /** Groups that are joined only with themselves, as with the previous month, have one role. */
  private static boolean comparesGroups(Relation relation, List<Relation> siblings, Select select) {
    return siblings.size() + 1 == Relation.list(select).size()
        && Optional.ofNullable(relation.subquery())
            .flatMap(Select.Subquery::parse)
            .filter(inner -> !inner.clause("GROUP").isEmpty())
            .isPresent();
  }

  /** Returns the name of the table whose rows an entry passes on, or else its query. */
  private static String origin(Relation relation, Map<Select.Subquery, String> known, int depth) {
    if (relation.table() != null) {
      return relation.table().substring(relation.table().indexOf('.') + 1);
    }
    Select.Subquery query = relation.subquery();
    if (!known.containsKey(query)) {
      known.put(
          query,
          query
              .parse()
              .filter(inner -> depth < DEPTH_MAX && inner.clause("GROUP").isEmpty())
              .filter(inner -> inner.selectsAll() || selectsColumn(inner))
              .flatMap(Relation::only)
              .map(inner -> origin(inner, known, depth + 1))
              .orElseGet(() -> query.tokens().compact()));
    }
    return known.get(query);
  }

  /** Without GROUP BY, a SELECT with a plain column is no aggregate. */
  private static boolean selectsColumn(Select select) {
    return select.items().stream()
        .anyMatch(item -> ColumnReference.of(item.expression()).isPresent());
  }

  /**
   * Lists the columns of other entries in an entry's ON clause, or else the first in any clause.
   */
  private static List<String> keys(Relation relation, Select select) {
    TokenSpan joined = relation.condition();
    List<String> keys =
        joined.is(0, "USING")
            ? joined.inside(1).stream().filter(Token::isName).map(Token::value).toList()
            : equated(relation.name(), joined).toList();
    return (keys.isEmpty()
            ? Stream.of("FROM", "WHERE")
                .flatMap(clause -> equated(relation.name(), select.clause(clause)))
                .limit(1)
            : keys.stream())
        .map(Select::lower)
        .distinct()
        .sorted()
        .toList();
  }

  /** Lists the columns that are compared for equality with a column of an entry. */
  private static Stream<String> equated(String entry, TokenSpan tokens) {
    List<String> names = new ArrayList<>();
    for (int i = 1; i < tokens.size() - 1; i++) {
      if (!tokens.is(i, "=")) {
        continue;
      }
      int start = Math.max(0, tokens.is(i - 2, ".") ? i - 3 : i - 1);
      int end = Math.min(tokens.size(), tokens.is(i + 2, ".") ? i + 4 : i + 2);
      ColumnReference left = ColumnReference.of(tokens.slice(start, i)).orElse(null);
      ColumnReference right = ColumnReference.of(tokens.slice(i + 1, end)).orElse(null);
      if (left == null || right == null || tokens.is(end, "(")) {
        continue;
      }
      boolean ownLeft = entry.equalsIgnoreCase(left.qualifier());
      if (ownLeft != entry.equalsIgnoreCase(right.qualifier())) {
        names.add((ownLeft ? right : left).name());
      }
    }
    return names.stream();
  }
}
