package dev.weir.web.catalog;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of the catalog that is visible to one principal. Immutable.
 *
 * @param namespaces sorted namespace names, with levels joined by dots
 * @param docs the comments of the namespaces that have one, by name
 * @param relations relations keyed and sorted by {@code namespace.table}
 * @param version increases with every catalog change
 */
record VisibleCatalog(
    List<String> namespaces,
    Map<String, String> docs,
    Map<String, VisibleRelation> relations,
    long version) {

  static VisibleCatalog of(ListRelationsResponse response) {
    Map<String, VisibleRelation> relations = new TreeMap<>();
    for (Relation relation : MacroNames.omit(response).getRelationsList()) {
      if (relation.getKind() != RelationKind.RELATION_KIND_UNSPECIFIED) {
        VisibleRelation visible = VisibleRelation.of(relation);
        relations.put(visible.qualifiedName(), visible);
      }
    }
    TreeSet<String> namespaces = new TreeSet<>();
    response.getNamespacesList().forEach(n -> namespaces.add(String.join(".", n.getLevelsList())));
    relations.values().forEach(relation -> namespaces.add(relation.namespace()));
    Map<String, String> docs = new TreeMap<>();
    response.getNamespacesList().stream()
        .filter(n -> !n.getComment().isEmpty())
        .forEach(n -> docs.put(String.join(".", n.getLevelsList()), n.getComment()));
    return new VisibleCatalog(new ArrayList<>(namespaces), docs, relations, response.getVersion());
  }

  /** Finds a relation by name, preferring an exact match over a case-insensitive one. */
  Optional<VisibleRelation> find(String namespace, String name) {
    VisibleRelation exact = relations.get(namespace + "." + name);
    if (exact != null) {
      return Optional.of(exact);
    }
    return relations.values().stream()
        .filter(relation -> relation.namespace().equalsIgnoreCase(namespace))
        .filter(relation -> relation.name().equalsIgnoreCase(name))
        .findFirst();
  }
}
