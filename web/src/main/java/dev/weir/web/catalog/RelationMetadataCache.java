package dev.weir.web.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.api.catalog.RelationType;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.catalog.ViewCatalog;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.exceptions.RESTException;

/**
 * Caches the metadata of tables and views. Only one version of each is retained, because a streamed
 * table has a new one with every commit. Thread-safe.
 */
final class RelationMetadataCache {
  /** In snapshots, each of which takes about 2.5 kB of heap. */
  private static final long WEIGHT_MAX = 25_000;

  private static final int WEIGHT_OF_RELATION = 5;

  private record Version(String location, RelationMetadata metadata) {
    int weight() {
      Table table = metadata.table();
      long snapshots =
          table == null ? 0 : StreamSupport.stream(table.snapshots().spliterator(), false).count();
      // A table that outweighed the cache would be loaded for every request.
      return WEIGHT_OF_RELATION + (int) Math.min(snapshots, WEIGHT_MAX / 2);
    }
  }

  private final CatalogAccess access;
  private final Cache<String, Version> byUuid =
      Caffeine.newBuilder()
          .maximumWeight(WEIGHT_MAX)
          .weigher((String uuid, Version version) -> version.weight())
          .build();

  RelationMetadataCache(CatalogAccess access) {
    this.access = access;
  }

  /**
   * Returns a relation's metadata, or empty if the relation has been dropped.
   *
   * @throws WeirException UNAVAILABLE if the catalog does not respond
   */
  Optional<RelationMetadata> find(VisibleRelation relation) {
    Version cached = byUuid.getIfPresent(relation.uuid());
    if (cached != null && cached.location().equals(relation.metadataLocation())) {
      return Optional.of(cached.metadata());
    }
    try {
      RelationMetadata loaded = load(relation);
      byUuid.put(relation.uuid(), new Version(relation.metadataLocation(), loaded));
      return Optional.of(loaded);
    } catch (NoSuchTableException | NoSuchViewException e) {
      return Optional.empty();
    } catch (RESTException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "Could not load " + relation.qualifiedName() + " from the catalog: " + e.getMessage(),
          "Try again.",
          e);
    }
  }

  private RelationMetadata load(VisibleRelation relation) {
    TableIdentifier name = relation.identifier();
    Catalog catalog = access.open();
    if (relation.type() == RelationType.VIEW) {
      if (catalog instanceof ViewCatalog views) {
        return new RelationMetadata(null, views.loadView(name));
      }
      throw new NoSuchViewException("the catalog does not support views: %s", name);
    }
    Table table = catalog.loadTable(name);
    return new RelationMetadata(table, null);
  }
}
