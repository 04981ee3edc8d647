package dev.weir.web.catalog;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.owner.Ownership;
import dev.weir.web.api.catalog.RelationType;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the definitions of all tables and views, so that a change to one can be distinguished from
 * a change to the data. While the catalog is unchanged, a call costs one request of constant size.
 * Thread-safe.
 */
public final class CatalogDefinitions {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogDefinitions.class);

  private final MetaServiceCalls meta;
  private final CatalogService catalog;
  private final DynamicTableReader dynamicTables;
  private final Map<String, Snapshot> byTenant = new ConcurrentHashMap<>();

  /**
   * The definition of one relation.
   *
   * @param location the metadata that it was read from; empty if that could not be loaded
   * @param dynamicId the ID of the definition of a dynamic table; empty for other relations
   */
  private record Definition(String location, String digest, String dynamicId) {}

  /** The definitions at one catalog version, by {@code namespace.table}. */
  private record Snapshot(
      long version, boolean complete, String digest, Map<String, Definition> definitions) {}

  public CatalogDefinitions(
      MetaServiceCalls meta, CatalogService catalog, DynamicTableReader dynamicTables) {
    this.meta = meta;
    this.catalog = catalog;
    this.dynamicTables = dynamicTables;
  }

  /**
   * Returns a digest of the names and columns of all tables, and of the definitions of all views.
   */
  public String loadDigest(Caller admin) {
    return load(admin).digest();
  }

  /** Returns the ID of each dynamic table's definition, by the folded name of the table. */
  public Map<String, String> listDynamicTables(Caller admin) {
    return load(admin).definitions().entrySet().stream()
        .filter(table -> !table.getValue().dynamicId().isEmpty())
        .collect(
            Collectors.toMap(
                table -> Ownership.fold(table.getKey()),
                table -> table.getValue().dynamicId(),
                (first, second) -> first));
  }

  /** Finds the definition of a dynamic table, named {@code namespace.table}. */
  public Optional<DynamicTableDefinition> findDynamicTable(Caller admin, String name) {
    Map<String, Definition> definitions = load(admin).definitions();
    return Optional.ofNullable(definitions.get(name))
        .or(
            () ->
                definitions.keySet().stream()
                    .filter(name::equalsIgnoreCase)
                    .findFirst()
                    .map(definitions::get))
        .map(Definition::dynamicId)
        .filter(DynamicTableDefinition::isId)
        .flatMap(id -> dynamicTables.findDefinition(admin, id));
  }

  private Snapshot load(Caller admin) {
    ResolveRequest versionOnly =
        ResolveRequest.newBuilder()
            .setTenant(admin.tenant())
            .setPrincipal(admin.principal())
            .build();
    long version = meta.call(stub -> stub.resolve(versionOnly)).getVersion();
    Snapshot known = byTenant.get(admin.tenant());
    if (known != null && known.complete() && known.version() == version) {
      return known;
    }
    VisibleCatalog visible = catalog.visible(admin);
    Map<String, Definition> definitions = new TreeMap<>();
    visible
        .relations()
        .forEach(
            (name, relation) -> {
              Definition before = known == null ? null : known.definitions().get(name);
              boolean unchanged =
                  before != null && before.location().equals(relation.metadataLocation());
              definitions.put(name, unchanged ? before : read(relation));
            });
    Snapshot current =
        new Snapshot(
            visible.version(),
            definitions.values().stream().noneMatch(definition -> definition.location().isEmpty()),
            digest(
                definitions.entrySet().stream()
                    .map(entry -> entry.getKey() + entry.getValue().digest())),
            definitions);
    byTenant.put(admin.tenant(), current);
    return current;
  }

  private Definition read(VisibleRelation relation) {
    String location = relation.metadataLocation();
    if (relation.type() == RelationType.VIEW) {
      // A view has no data, so each of its commits counts.
      return new Definition(location, location, "");
    }
    try {
      RelationMetadata table = catalog.findMetadata(relation).orElse(null);
      if (table != null) {
        String id = table.properties().getOrDefault(DynamicTableDefinition.ID_PROPERTY, "");
        return new Definition(
            location, digest(Stream.of(id, table.schema().asStruct().toString())), id);
      }
    } catch (RuntimeException e) {
      // One unreadable table must not hide the changes to the others.
      LOG.debug("cannot load the definition of a table: table={}", relation.qualifiedName(), e);
    }
    return new Definition("", location, "");
  }

  /** Returns a short digest of a sequence of strings. */
  public static String digest(Stream<String> parts) {
    String text = parts.collect(Collectors.joining("\n"));
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
