package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.Spellings;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.SandboxedDuckDb;
import dev.weir.engine.write.table.TableAccess;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.View;
import org.jspecify.annotations.Nullable;

/**
 * Finds the views that read given relations, directly or through other views. Only views that are
 * visible to the caller are found. Single-use.
 */
final class DependentViews {
  private final Function<TableIdentifier, View> loader;
  private final List<Relation> visible;
  private final Progress progress;

  /**
   * @param visible all relations that are visible to the caller
   */
  DependentViews(
      Function<TableIdentifier, View> loader, List<Relation> visible, Progress progress) {
    this.loader = loader;
    this.visible = visible;
    this.progress = progress;
  }

  /** Returns the dependent views that are not among {@code relations} themselves. */
  List<Relation> of(List<Relation> relations) {
    Set<RelationName> gone = new HashSet<>();
    relations.forEach(relation -> gone.add(RelationName.of(relation.getName())));
    Map<Relation, Set<RelationName>> reads = readsOfViews(gone);
    List<Relation> dependents = new ArrayList<>();
    for (int before = -1; before < dependents.size(); ) {
      before = dependents.size();
      reads.forEach(
          (view, names) -> {
            if (!Collections.disjoint(names, gone) && gone.add(RelationName.of(view.getName()))) {
              dependents.add(view);
            }
          });
    }
    return dependents;
  }

  private Map<Relation, Set<RelationName>> readsOfViews(Set<RelationName> except) {
    List<Relation> views =
        visible.stream()
            .filter(
                each ->
                    each.getKind() == RelationKind.VIEW
                        && !except.contains(RelationName.of(each.getName())))
            .toList();
    Map<Relation, Set<RelationName>> reads = new LinkedHashMap<>();
    if (views.isEmpty()) {
      return reads;
    }
    Set<RelationName> exact = new HashSet<>(except);
    visible.forEach(each -> exact.add(RelationName.of(each.getName())));
    Map<RelationName, List<RelationName>> folded =
        exact.stream().collect(Collectors.groupingBy(RelationName::folded));
    try (SandboxedDuckDb duck = SandboxedDuckDb.start()) {
      for (Relation view : views) {
        reads.put(
            view,
            references(TableAccess.identifier(view), duck, folded.keySet()).stream()
                .map(name -> resolve(name, folded.getOrDefault(name.folded(), List.of())))
                .collect(Collectors.toSet()));
      }
    } catch (SQLException failure) {
      throw new IllegalStateException("cannot start the SQL parser", failure);
    }
    return reads;
  }

  private static RelationName resolve(RelationName written, List<RelationName> variants) {
    List<RelationName> closest =
        Spellings.closest(written.toString(), variants, RelationName::toString);
    return closest.size() == 1 ? closest.getFirst() : written;
  }

  private List<RelationName> references(
      TableIdentifier name, SandboxedDuckDb duck, Set<RelationName> existing) {
    View view = IcebergCatalogCalls.call("load the view " + name, () -> find(name));
    SQLViewRepresentation query = view == null ? null : view.sqlFor(ViewStatements.DIALECT);
    if (view == null
        || query == null
        || view.properties().containsKey(ResolvedExternalTable.CONNECTION)) {
      return List.of();
    }
    Namespace namespace = view.currentVersion().defaultNamespace();
    String defaultNamespace = (namespace.isEmpty() ? name.namespace() : namespace).toString();
    try {
      return duck.parseWithMacros(query.sql()).references().stream()
          .map(
              reference ->
                  findTemporary(name, reference)
                      .filter(existing::contains)
                      .orElseGet(() -> RelationName.of(reference.path(), defaultNamespace)))
          .toList();
    } catch (WeirException unreadable) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              "The view "
                  + name
                  + " was not checked for a dependency, because its query cannot be parsed."));
      return List.of();
    }
  }

  /** Returns the temporary relation that takes precedence for a name in a temporary view. */
  private static Optional<RelationName> findTemporary(
      TableIdentifier view, TableReference reference) {
    String name = reference.path().getFirst();
    return Scopes.isTemporary(List.of(view.namespace().levels()))
            && reference.path().size() == 1
            && !name.equalsIgnoreCase(view.name())
        ? Optional.of(new RelationName(Scopes.TEMPORARY, name).folded())
        : Optional.empty();
  }

  private @Nullable View find(TableIdentifier name) {
    try {
      return loader.apply(name);
    } catch (NoSuchViewException droppedConcurrently) {
      return null;
    }
  }
}
