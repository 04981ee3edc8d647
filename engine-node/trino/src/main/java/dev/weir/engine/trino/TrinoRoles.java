package dev.weir.engine.trino;

import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterFinding.Topic;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.filter.TableRoles;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.trino.TrinoStatement.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which references of a Trino query the filters of a request restrict. Each alias of a
 * table is a role. Joins are never changed, so a filter behind an outer join is reported.
 * Immutable.
 */
final class TrinoRoles {
  private final QueryContext context;
  private final Resolution resolution;
  private final List<String> cteAliases;
  private final Map<RelationName, List<Table>> references = new LinkedHashMap<>();

  TrinoRoles(TrinoStatement statement, QueryContext context, Resolution resolution) {
    this.context = context;
    this.resolution = resolution;
    this.cteAliases = statement.cteAliases();
    for (Table table : statement.tables()) {
      references.computeIfAbsent(name(table), unused -> new ArrayList<>()).add(table);
    }
  }

  List<TableFilter> filtersOf(Table table) {
    return filtersOf(name(table)).stream()
        .filter(filter -> choose(name(table), filter.reach()).contains(table))
        .toList();
  }

  List<FilterFinding> findings() {
    return references.keySet().stream()
        .flatMap(
            table ->
                filtersOf(table).stream()
                    .filter(filter -> filter.reach() != null)
                    .flatMap(filter -> findings(table, filter.reach()).stream()))
        .distinct()
        .toList();
  }

  List<TableRoles> describe() {
    return references.keySet().stream()
        .map(
            table ->
                new TableRoles(
                    table.toString(),
                    labels(references.get(table)),
                    findings(table, FilterReach.of(""))))
        .toList();
  }

  private List<FilterFinding> findings(RelationName table, FilterReach reach) {
    List<Table> chosen = choose(table, reach);
    List<Topic> topics = new ArrayList<>();
    // The aliases of a common table expression cannot be chosen, so any choice settles them.
    boolean reused =
        reach.effect() == null && !cteAliases.isEmpty() && chosen.stream().anyMatch(Table::inCte);
    List<String> names = reused && labels(chosen).size() == 1 ? cteAliases : labels(chosen);
    if (reach.roles().isEmpty() && names.size() > 1) {
      topics.add(Topic.SEVERAL_ROLES);
    } else if (reach.roles().isEmpty()
        && reach.effect() == null
        && !reach.otherRoles().isEmpty()
        && references.size() > 1
        && reach.compareRole(names, List.of()) <= 0) {
      topics.add(Topic.UNKNOWN_ROLE);
    }
    if (reach.effect() != FilterReach.Effect.MATCHES && chosen.stream().anyMatch(Table::optional)) {
      topics.add(Topic.UNSUPPORTED);
    }
    if (chosen.size() < references.get(table).size()) {
      topics.add(chosen.isEmpty() ? Topic.SKIPPED : Topic.REWRITTEN);
    }
    return topics.stream()
        .map(topic -> new FilterFinding(reach.selection(), table.toString(), topic, names))
        .toList();
  }

  private List<Table> choose(RelationName table, @Nullable FilterReach reach) {
    return references.get(table).stream()
        .filter(
            each ->
                reach == null || reach.roles().isEmpty() || reach.hasRole(List.of(each.label())))
        .toList();
  }

  private List<TableFilter> filtersOf(RelationName table) {
    return context.request().filters().stream()
        .distinct()
        .filter(filter -> appliesTo(filter, table))
        .toList();
  }

  private boolean appliesTo(TableFilter filter, RelationName table) {
    RelationName name = RelationName.parse(filter.table(), context.defaultNamespace());
    List<RelationName> variants = resolution.caseVariants(name);
    return variants.contains(name) ? name.equals(table) : variants.contains(table);
  }

  private RelationName name(Table table) {
    return resolution
        .key(table.reference(), context.defaultNamespace(), resolution.defaultPin())
        .name();
  }

  private static List<String> labels(List<Table> tables) {
    return tables.stream().map(Table::label).distinct().toList();
  }
}
