package dev.weir.web.catalog;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.crds.validation.Suggestion;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.ColumnTypes;
import dev.weir.web.api.catalog.CatalogColumn;
import dev.weir.web.api.catalog.CatalogNamespace;
import dev.weir.web.api.catalog.CatalogResponse;
import dev.weir.web.api.catalog.CatalogTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Provides each caller's view of the catalog. Visibility is fetched from the meta service on every
 * call, so new tables and revoked privileges take effect immediately. Schemas come from Iceberg
 * metadata, cached by metadata location. Thread-safe.
 */
public final class CatalogService {
  private final MetaServiceCalls meta;
  private final RelationMetadataCache metadata;

  public CatalogService(MetaServiceCalls meta, CatalogAccess catalog) {
    this.meta = meta;
    this.metadata = new RelationMetadataCache(catalog);
  }

  /** Returns the visible catalog tree, including the columns of every table and view. */
  public CatalogResponse read(Caller caller) {
    VisibleCatalog visible = visible(caller);
    Map<String, List<CatalogTable>> tables = new TreeMap<>();
    visible.namespaces().forEach(namespace -> tables.put(namespace, new ArrayList<>()));
    for (VisibleRelation relation : visible.relations().values()) {
      metadata
          .find(relation)
          .ifPresent(found -> tables.get(relation.namespace()).add(table(relation, found)));
    }
    return new CatalogResponse(
        tables.entrySet().stream()
            .map(
                entry ->
                    new CatalogNamespace(
                        entry.getKey(), visible.docs().get(entry.getKey()), entry.getValue()))
            .toList(),
        visible.version());
  }

  /** Returns whether the table or view exists and is visible to the caller. */
  public boolean contains(Caller caller, String qualifiedName) {
    return visible(caller).relations().containsKey(qualifiedName);
  }

  /** Returns a lookup of the cluster that a visible table names for its streamed rows. */
  public Function<String, Optional<String>> loadStreamClusters(Caller caller) {
    VisibleCatalog visible = visible(caller);
    return table ->
        Optional.ofNullable(visible.relations().get(table))
            .flatMap(metadata::find)
            .flatMap(found -> StreamOptions.cluster(found.properties()));
  }

  /** Returns whether the caller may read these tables without a row filter or column mask. */
  public boolean mayRead(Caller caller, List<String> tables) {
    if (tables.isEmpty()) {
      return true;
    }
    VisibleCatalog visible = visible(caller);
    return tables.stream()
        .map(visible.relations()::get)
        .allMatch(relation -> relation != null && relation.isUnrestricted());
  }

  /**
   * Returns the Iceberg metadata file location of each given table that is visible to the caller. A
   * table's location changes with every commit.
   */
  public List<String> listMetadataLocations(Caller caller, List<String> tables) {
    VisibleCatalog visible = visible(caller);
    return tables.stream()
        .map(visible.relations()::get)
        .filter(Objects::nonNull)
        .map(VisibleRelation::metadataLocation)
        .toList();
  }

  /** Returns the columns of a relation, or empty if it is not visible to the caller. */
  public Optional<List<CatalogColumn>> findColumns(Caller caller, String namespace, String name) {
    return visible(caller)
        .find(namespace, name)
        .flatMap(metadata::find)
        .map(CatalogService::columns);
  }

  /** Lists the relations visible to the caller, as {@code namespace.table}. */
  public List<String> listNames(Caller caller) {
    return List.copyOf(visible(caller).relations().keySet());
  }

  /**
   * Returns the names of the relations visible to the caller, by UUID. A UUID that several
   * relations have, because one was registered from the metadata of another, identifies none of
   * them.
   */
  public Map<String, String> loadNamesById(Caller caller) {
    return visible(caller).relations().values().stream()
        .collect(Collectors.groupingBy(VisibleRelation::uuid))
        .values()
        .stream()
        .filter(relations -> relations.size() == 1)
        .map(List::getFirst)
        .collect(Collectors.toMap(VisibleRelation::uuid, VisibleRelation::qualifiedName));
  }

  /**
   * Resolves a table or view to its canonical {@code namespace.table} name.
   *
   * @throws WeirException NAMESPACE_NOT_FOUND or TABLE_NOT_FOUND, suggesting the closest name
   */
  public String findName(Caller caller, String namespace, String name) {
    return load(caller, namespace, name).relation().qualifiedName();
  }

  /**
   * Loads a relation and its metadata.
   *
   * @throws WeirException NAMESPACE_NOT_FOUND or TABLE_NOT_FOUND, suggesting the closest name
   */
  Loaded load(Caller caller, String namespace, String name) {
    VisibleCatalog visible = visible(caller);
    Optional<VisibleRelation> relation = visible.find(namespace, name);
    Optional<RelationMetadata> found = relation.flatMap(metadata::find);
    if (found.isPresent()) {
      return new Loaded(relation.get(), found.get());
    }
    if (visible.namespaces().stream().noneMatch(namespace::equalsIgnoreCase)) {
      throw new WeirException(
          ErrorCode.NAMESPACE_NOT_FOUND,
          "There is no namespace '" + namespace + "'.",
          Suggestion.hint(namespace, visible.namespaces()).orElse(null));
    }
    throw new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "There is no table or view '" + namespace + "." + name + "'.",
        Suggestion.hint(namespace + "." + name, visible.relations().keySet()).orElse(null));
  }

  /** A relation visible to the caller, with its metadata. */
  record Loaded(VisibleRelation relation, RelationMetadata metadata) {}

  Optional<RelationMetadata> findMetadata(VisibleRelation relation) {
    return metadata.find(relation);
  }

  VisibleCatalog visible(Caller caller) {
    return VisibleCatalog.of(
        meta.call(
            stub ->
                stub.listRelations(
                    ListRelationsRequest.newBuilder()
                        .setTenant(caller.tenant())
                        .setPrincipal(caller.principal())
                        .build())));
  }

  private static CatalogTable table(VisibleRelation relation, RelationMetadata found) {
    Map<String, String> properties = found.properties();
    return new CatalogTable(
        relation.name(),
        relation.type(),
        properties.get(DescriptionProperties.DOC),
        properties.get(DescriptionProperties.OWNER),
        orNull(DescriptionProperties.tags(properties)),
        columns(found));
  }

  private static @Nullable List<String> orNull(List<String> tags) {
    return tags.isEmpty() ? null : tags;
  }

  private static List<CatalogColumn> columns(RelationMetadata found) {
    List<String> key = found.primaryKey();
    return found.schema().columns().stream()
        .map(
            column ->
                new CatalogColumn(
                    column.name(),
                    ColumnTypes.name(column, found.properties()),
                    key.contains(column.name()),
                    column.doc(),
                    orNull(DescriptionProperties.columnTags(found.properties(), column.fieldId()))))
        .toList();
  }
}
