package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The tables and views of one query, fixed at the state in which they were resolved. The query can
 * therefore run later or on another node without seeing newer commits. Immutable.
 */
public final class PinnedRelations implements RelationSource {
  private final Map<RelationName, Relation> relations = new LinkedHashMap<>();

  private final Map<Reader, Relation> byReader = new LinkedHashMap<>();
  private final @Nullable String schemaRows;

  /** A relation as it is read through the views of these authors. */
  private record Reader(RelationName name, List<String> authors) {}

  /**
   * Creates a source that knows only {@code relations}.
   *
   * @param schemaRows the contents of {@code information_schema}; null if the query does not read
   *     it
   */
  public PinnedRelations(List<Relation> relations, @Nullable String schemaRows) {
    this.schemaRows = schemaRows;
    for (Relation relation : relations) {
      RelationName name = key(RelationName.of(relation.getName()));
      byReader.put(new Reader(name, List.copyOf(relation.getViewAuthorsList())), relation);
      if (relation.getViewAuthorsCount() == 0 || !this.relations.containsKey(name)) {
        this.relations.put(name, relation);
      }
    }
  }

  /**
   * Returns the protobuf descriptions of a query's tables and views, from which {@code resolution}
   * can be rebuilt.
   */
  public static List<Relation> of(Resolution resolution) {
    Map<Reader, Relation> pinned = new LinkedHashMap<>();
    // Each policy carries its own sources.
    resolution
        .visible()
        .forEach(
            (key, relation) -> {
              if (!(relation instanceof ResolvedSchemaView)) {
                pinned.putIfAbsent(
                    new Reader(key.name(), key.authors()),
                    message(relation).toBuilder().addAllViewAuthors(key.authors()).build());
              }
            });
    return List.copyOf(pinned.values());
  }

  private static RelationName key(RelationName name) {
    return name.isTemporary() ? name.folded() : name;
  }

  private static Relation message(ResolvedRelation relation) {
    Relation.Builder message =
        Relation.newBuilder()
            .setName(relation.name().toProto())
            .setPolicy(relation.policy())
            .setScoped(relation.name().isTemporary());
    switch (relation) {
      case ResolvedTable table when table.foreign() != null ->
          message
              .setKind(RelationKind.VIEW)
              .setMetadataLocation(table.foreign().entry().metadataLocation())
              .setForeignState(table.foreign().state());
      case ResolvedTable table ->
          message
              .setKind(RelationKind.TABLE)
              .setUuid(table.metadata().uuid())
              .setMetadataLocation(table.metadata().metadataFileLocation());
      case ResolvedView view ->
          message
              .setKind(RelationKind.VIEW)
              .setMetadataLocation(view.definition().metadataLocation());
      case ResolvedExternalTable table ->
          message.setKind(RelationKind.VIEW).setMetadataLocation(table.metadataLocation());
      case ResolvedSchemaView view -> throw new IllegalArgumentException(view.name().toString());
    }
    return message.build();
  }

  @Override
  public ResolveResponse resolve(Caller caller, Collection<RelationName> names) {
    ResolveResponse.Builder response = ResolveResponse.newBuilder();
    for (RelationName name : names) {
      Relation pinnedRelation =
          byReader.getOrDefault(
              new Reader(key(name), caller.limitedBy()), relations.get(key(name)));
      response.addRelations(
          pinnedRelation == null
              ? Relation.newBuilder().setName(name.toProto()).build()
              : pinnedRelation);
    }
    return response.build();
  }

  @Override
  public ListRelationsResponse listRelations(Caller caller) {
    return ListRelationsResponse.newBuilder().addAllRelations(relations.values()).build();
  }

  @Override
  public @Nullable String schemaRows() {
    return schemaRows;
  }
}
