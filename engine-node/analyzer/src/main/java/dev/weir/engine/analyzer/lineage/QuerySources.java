package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.scope.ScopeResolver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lineage of a query's result. Immutable.
 *
 * @param relations the tables and views that the query references, spelled as in the catalog
 * @param columns the source columns of each result column; null if they cannot be determined with
 *     certainty
 * @param views the lineage of the views that the query reads
 */
public record QuerySources(
    List<String> relations, @Nullable List<Set<SourceColumn>> columns, List<Derivation> views) {

  /** Computes the lineage of a resolved statement. */
  public static QuerySources of(
      ParsedStatement statement, String defaultNamespace, Resolution resolution) {
    return of(
        statement,
        resolution,
        ScopeResolver.of(statement, defaultNamespace, resolution),
        resolution.views().stream()
            .filter(view -> view.definition().macro() == null)
            .map(view -> ofView(view, resolution))
            .toList());
  }

  /** Returns the tables and views that a statement reads, directly or through views. */
  static List<String> names(Resolution resolution) {
    return names(resolution.visible().values().stream());
  }

  private static List<String> names(Stream<? extends @Nullable ResolvedRelation> relations) {
    return relations
        .filter(relation -> relation != null && !(relation instanceof ResolvedSchemaView))
        .filter(relation -> !MacroNames.isStored(relation.name().name()))
        .map(relation -> relation.name().toString())
        .distinct()
        .sorted()
        .toList();
  }

  /** Computes the lineage of a view, as resolved for a statement. */
  static Derivation ofView(ResolvedView view, Resolution resolution) {
    return of(
            view.definition().statement(),
            resolution,
            ScopeResolver.of(view, resolution),
            List.of())
        .derive(view.name().toString(), true, view.columns());
  }

  private static QuerySources of(
      ParsedStatement statement,
      Resolution resolution,
      ScopeResolver scopes,
      List<Derivation> views) {
    if (statement.tables().isEmpty()) {
      return new QuerySources(List.of(), List.of(), List.of());
    }
    List<ResolvedRelation> direct =
        statement.tables().keySet().stream().map(scopes::findRelation).toList();
    List<ResolvedRelation> inMacros = listReadByMacros(direct, resolution);
    return new QuerySources(
        names(Stream.concat(direct.stream(), inMacros.stream())),
        names(inMacros.stream()).isEmpty() ? ColumnLineage.of(statement.root(), scopes) : null,
        views);
  }

  /** A macro is not a node of the lineage, so its caller reads the macro's relations. */
  private static List<ResolvedRelation> listReadByMacros(
      List<ResolvedRelation> direct, Resolution resolution) {
    List<ResolvedRelation> all = new ArrayList<>(direct);
    Set<ResolvedRelation> expanded = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i) instanceof ResolvedView view
          && view.definition().macro() != null
          && expanded.add(view)) {
        for (TableReference table : view.definition().statement().references()) {
          all.add(resolution.relations().get(resolution.key(table, view)));
        }
      }
    }
    return all.subList(direct.size(), all.size());
  }

  /**
   * Returns the lineage of a table or view into which the result is written.
   *
   * @param target the target's qualified name
   * @param replaced whether the target is new or its rows are replaced; a target that is also a
   *     source retains its earlier lineage
   * @param targetColumns the target column of each result column, or null for a result column that
   *     is not stored
   */
  public Derivation derive(
      String target, boolean replaced, List<? extends @Nullable String> targetColumns) {
    List<String> others = relations.stream().filter(name -> !name.equals(target)).toList();
    return new Derivation(
        target,
        replaced && !relations.contains(target),
        null,
        others,
        others.isEmpty() ? Map.of() : map(target, targetColumns));
  }

  private @Nullable Map<String, List<SourceColumn>> map(
      String target, List<? extends @Nullable String> targetColumns) {
    Map<String, List<SourceColumn>> map = new LinkedHashMap<>();
    if (targetColumns.stream().allMatch(Objects::isNull)) {
      return map;
    }
    if (columns == null || columns.size() != targetColumns.size()) {
      return null;
    }
    for (int i = 0; i < columns.size(); i++) {
      String column = targetColumns.get(i);
      List<SourceColumn> sources =
          columns.get(i).stream().filter(source -> !source.table().equals(target)).toList();
      if (column != null && !sources.isEmpty()) {
        map.put(column, sources);
      }
    }
    return map;
  }
}
