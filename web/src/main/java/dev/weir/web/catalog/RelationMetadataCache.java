package dev.weir.web.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.api.catalog.RelationType;
import java.util.Optional;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.catalog.ViewCatalog;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.exceptions.RESTException;

/** Caches table and view metadata by metadata location, whose content is immutable. Thread-safe. */
final class RelationMetadataCache {
  private static final long RELATIONS_MAX = 2_000;

  private final CatalogAccess access;
  private final Cache<String, RelationMetadata> byLocation =
      Caffeine.newBuilder().maximumSize(RELATIONS_MAX).build();

  RelationMetadataCache(CatalogAccess access) {
    this.access = access;
  }

  /**
   * Returns a relation's metadata, or empty if the relation has been dropped.
   *
   * @throws WeirException UNAVAILABLE if the catalog does not respond
   */
  Optional<RelationMetadata> find(VisibleRelation relation) {
    RelationMetadata cached = byLocation.getIfPresent(relation.metadataLocation());
    if (cached != null) {
      return Optional.of(cached);
    }
    try {
      RelationMetadata loaded = load(relation);
      byLocation.put(relation.metadataLocation(), loaded);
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
