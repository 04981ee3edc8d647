package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.parse.Similarity;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Looks up relations case-insensitively, as DuckDB does, although the catalog is case-sensitive. An
 * exact match wins, so {@code stock} and {@code "Stock"} can be two tables. The catalog is listed
 * only if a name does not exist as written. Used for one statement by one thread.
 */
final class CaseInsensitiveLookup {
  private final RelationSource meta;
  private final Caller caller;
  private final Map<RelationName, RelationName> spelled = new HashMap<>();
  private @Nullable ListRelationsResponse listed;
  private @Nullable ResolvedSchemaView schema;

  CaseInsensitiveLookup(RelationSource meta, Caller caller) {
    this.meta = meta;
    this.caller = caller;
  }

  /**
   * Returns the table or view for each name, from one consistent state of the catalog. A name that
   * matches several relations when case is ignored is treated as not found.
   */
  Map<RelationName, Relation> resolve(Collection<RelationName> names) {
    if (names.isEmpty()) {
      return Map.of();
    }
    Map<RelationName, Relation> resolved = fetch(names);
    boolean respelled = false;
    for (Map.Entry<RelationName, Relation> entry : resolved.entrySet()) {
      if (entry.getValue().getKind() == RelationKind.RELATION_KIND_UNSPECIFIED
          // Sources ignore the case of temporary tables themselves.
          && !entry.getKey().isTemporary()
          && !spelled.containsKey(entry.getKey())) {
        List<RelationName> closest = closest(entry.getKey());
        if (closest.size() == 1) {
          spelled.put(entry.getKey(), closest.getFirst());
          respelled = true;
        }
      }
    }
    return respelled ? fetch(names) : resolved;
  }

  private List<RelationName> closest(RelationName written) {
    RelationName folded = written.folded();
    List<RelationName> candidates =
        all().stream().filter(name -> name.folded().equals(folded)).toList();
    return Spellings.closest(written.toString(), candidates, RelationName::toString);
  }

  private Map<RelationName, Relation> fetch(Collection<RelationName> names) {
    List<RelationName> distinct =
        names.stream().map(name -> spelled.getOrDefault(name, name)).distinct().toList();
    List<Relation> relations = meta.resolve(caller, distinct).getRelationsList();
    Map<RelationName, Relation> resolved = new LinkedHashMap<>();
    for (RelationName name : names) {
      resolved.put(name, relations.get(distinct.indexOf(spelled.getOrDefault(name, name))));
    }
    return resolved;
  }

  /** Returns a hint that suggests alternatives for a name that was not found. */
  String hint(RelationName written) {
    List<String> known = SchemaViews.namesIn(written.namespace());
    if (!known.isEmpty()) {
      return "The views in this namespace are " + String.join(", ", known) + ".";
    }
    List<RelationName> ambiguous = closest(written);
    if (ambiguous.size() > 1) {
      return "Write the table or view name in its exact case, as one of " + ambiguous + ".";
    }
    List<String> names = new ArrayList<>();
    for (RelationName name : all()) {
      if (name.name().equalsIgnoreCase(written.name())) {
        return "Did you mean " + name + "?";
      }
      if (!MacroNames.isStored(name.name())) {
        names.add(name.toString());
      }
    }
    String similar = Similarity.nearest(written.toString(), names);
    return similar != null
        ? "Did you mean " + similar + "?"
        : names.isEmpty()
            ? "No tables are visible to you."
            : "Run SHOW TABLES to list the tables that you can access.";
  }

  /**
   * Returns the catalog listing that all {@code information_schema} and {@code pg_catalog} views
   * are computed from.
   */
  ResolvedSchemaView schema(IcebergMetadataCache metadata) {
    if (schema == null) {
      String known = meta.schemaRows();
      schema =
          ResolvedSchemaView.of(
              known == null ? SchemaRows.of(MacroNames.omit(listed()), metadata) : known);
    }
    return schema;
  }

  private List<RelationName> all() {
    return listed().getRelationsList().stream()
        .map(relation -> RelationName.of(relation.getName()))
        .toList();
  }

  private ListRelationsResponse listed() {
    if (listed == null) {
      listed = meta.listWithMacros(caller);
    }
    return listed;
  }
}
