package dev.weir.engine.analyzer.filter;

import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableRoles;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.engine.analyzer.filter.Expansion.Place;
import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the filters of a request apply in a statement: in the view of a relation, or at single
 * references, and at which outer joins. Not thread-safe.
 */
public final class FilterPlan {
  private final Map<RelationKey, List<TableFilter>> all;
  private final Map<RelationKey, List<TableFilter>> shared = new LinkedHashMap<>();
  private final Map<Reference, List<Selection>> atReferences = new HashMap<>();
  private final Map<Place, List<Selection>> atSides = new HashMap<>();
  private final List<FilterFinding> findings = new ArrayList<>();
  private @Nullable Expansion root;

  /** The conditions that one dashboard filter or cross-filter puts on one relation. */
  public record Selection(RelationName table, FilterReach reach, List<TableFilter> filters) {
    /** Returns whether a row without a match, which has NULL in every column, passes. */
    public boolean matchesNull() {
      return filters.stream().allMatch(TableFilter::matchesNull);
    }
  }

  private FilterPlan(Map<RelationKey, List<TableFilter>> all) {
    this.all = all;
    all.forEach((key, filters) -> shared.put(key, new ArrayList<>(filters)));
  }

  /** Returns the plan of a request without filters. */
  public static FilterPlan none() {
    return new FilterPlan(Map.of());
  }

  /**
   * Plans the filters of a request.
   *
   * @param filters by the relation that they apply to
   */
  public static FilterPlan of(
      ParsedStatement statement,
      String namespace,
      Resolution resolution,
      Map<RelationKey, List<TableFilter>> filters) {
    FilterPlan plan = new FilterPlan(filters);
    List<Selection> selections = selections(filters);
    if (readsThroughMacro(resolution)) {
      // The filters remain shared, because a macro has no variants.
      selections.forEach(selection -> plan.report(selection, Topic.UNSUPPORTED, List.of()));
      return plan;
    }
    if (!selections.isEmpty()) {
      Optional<Expansion.Tree> tree = Expansion.of(statement, namespace, resolution);
      for (Selection selection : selections) {
        tree.ifPresentOrElse(
            found -> plan.place(found, selection),
            () -> plan.report(selection, Topic.UNSUPPORTED, List.of()));
      }
    }
    return plan;
  }

  private static boolean readsThroughMacro(Resolution resolution) {
    return resolution.macros().stream()
        .flatMap(macro -> macro.definition().statement().references().stream())
        .anyMatch(reference -> !reference.isMacro());
  }

  /** Describes how a filter would apply to each table and view that a statement reads. */
  public static List<TableRoles> describe(
      ParsedStatement statement, String namespace, Resolution resolution) {
    Optional<Expansion.Tree> tree = Expansion.of(statement, namespace, resolution);
    List<TableRoles> described = new ArrayList<>();
    for (RelationName table :
        resolution.visible().keySet().stream()
            .map(RelationKey::name)
            .filter(name -> !MacroNames.isStored(name.name()))
            .distinct()
            .toList()) {
      FilterPlan plan = none();
      Selection probe = new Selection(table, FilterReach.of(""), List.of());
      tree.ifPresent(found -> plan.place(found, probe));
      List<Reference> references = tree.map(found -> references(found, table)).orElse(List.of());
      described.add(new TableRoles(table.toString(), new Roles(references).names(), plan.findings));
    }
    described.sort(Comparator.comparing(TableRoles::table));
    return described;
  }

  /** Returns all filters, by relation. */
  public Map<RelationKey, List<TableFilter>> all() {
    return all;
  }

  /** Returns the filters that restrict every read of their relation, and can prune its files. */
  public Map<RelationKey, List<TableFilter>> shared() {
    return shared;
  }

  /** Returns the expanded statement; null if it runs unchanged. */
  public @Nullable Expansion root() {
    return root;
  }

  /** Returns the filters on a reference that are not {@link #shared}. */
  public List<Selection> at(Reference reference) {
    return atReferences.getOrDefault(reference, List.of());
  }

  /** Returns the filters within one side of an outer join that also restrict the join's rows. */
  public List<Selection> at(Expansion in, FromItem side) {
    return atSides.getOrDefault(new Place(in, side), List.of());
  }

  /** Returns the columns that USING or NATURAL compares, for a join that a filter restricts. */
  public List<String> mergedColumns(Expansion in, FromItem.Join join) {
    return in.scopes().listMerged(join).orElseThrow();
  }

  public List<FilterFinding> findings() {
    return List.copyOf(findings);
  }

  private static List<Selection> selections(Map<RelationKey, List<TableFilter>> filters) {
    Map<Map.Entry<RelationName, FilterReach>, List<TableFilter>> groups = new LinkedHashMap<>();
    filters.forEach(
        (key, own) ->
            own.stream()
                .filter(filter -> filter.reach() != null)
                .forEach(
                    filter ->
                        groups
                            .computeIfAbsent(
                                Map.entry(key.name(), filter.reach()), unused -> new ArrayList<>())
                            .add(filter)));
    return groups.entrySet().stream()
        .map(
            group ->
                new Selection(
                    group.getKey().getKey(),
                    group.getKey().getValue(),
                    group.getValue().stream().distinct().toList()))
        .toList();
  }

  private static List<Reference> references(Expansion.Tree tree, RelationName table) {
    return tree.relations().stream().filter(each -> each.key().name().equals(table)).toList();
  }

  private void place(Expansion.Tree tree, Selection selection) {
    List<Reference> references = references(tree, selection.table());
    Roles.Choice choice = new Roles(references).choose(selection.reach());
    Propagation propagation = new Propagation(choice.references(), selection.reach().effect());
    if (choice.doubt() != null) {
      report(selection, choice.doubt(), choice.names());
    }
    propagation.doubts().forEach(doubt -> report(selection, doubt, List.of()));
    boolean joins = !propagation.restrictedSides().isEmpty();
    // To distinguish a lost match from a missing one, the join also reads the unfiltered rows.
    boolean single =
        choice.references().size() < references.size() || (joins && selection.matchesNull());
    if (single && hasNestedPivot(tree.root().statement())) {
      report(selection, Topic.UNSUPPORTED, List.of());
      return;
    }
    propagation.restrictedSides().forEach(side -> add(atSides, side, selection));
    if (single) {
      choice.references().forEach(reference -> add(atReferences, reference, selection));
      shared.forEach(
          (key, filters) ->
              filters.removeIf(
                  filter ->
                      key.name().equals(selection.table())
                          && selection.filters().contains(filter)));
    }
    if (choice.references().isEmpty()) {
      report(selection, Topic.SKIPPED, List.of());
    } else if (single || joins) {
      root = tree.root();
      report(selection, Topic.REWRITTEN, List.of());
    }
  }

  /** The text of a PIVOT cannot be copied before its list of values is known. */
  private static boolean hasNestedPivot(ParsedStatement statement) {
    return statement.hasUnknownPivots()
        && statement.root().findAll(Node.class).stream()
            .filter(node -> node instanceof Query.Cte || node instanceof FromItem.Join)
            .anyMatch(node -> !node.findAll(FromItem.Pivot.class).isEmpty());
  }

  private static <K> void add(Map<K, List<Selection>> map, K key, Selection selection) {
    map.computeIfAbsent(key, unused -> new ArrayList<>()).add(selection);
  }

  private void report(Selection selection, Topic topic, List<String> roles) {
    findings.add(
        new FilterFinding(
            selection.reach().selection(), selection.table().toString(), topic, roles));
  }
}
