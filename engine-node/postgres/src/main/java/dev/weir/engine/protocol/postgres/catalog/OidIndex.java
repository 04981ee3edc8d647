package dev.weir.engine.protocol.postgres.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.protocol.postgres.catalog.CatalogContents.Entry;
import java.util.Optional;

/**
 * The names of the tables behind the OIDs that this gateway has computed. An OID is a hash, so
 * looking up any other OID requires the whole catalog. The index only narrows a caller's own
 * listing, and can therefore be shared. Thread-safe.
 */
final class OidIndex {
  private static final long ENTRIES_MAX = 100_000;

  /** Marks an OID that is the hash of several names. */
  private static final String AMBIGUOUS = "";

  private final Cache<Long, String> tables = Caffeine.newBuilder().maximumSize(ENTRIES_MAX).build();

  Optional<String> findTableName(long oid) {
    return Optional.ofNullable(tables.getIfPresent(oid)).filter(name -> !name.equals(AMBIGUOUS));
  }

  /**
   * Records the OIDs of a listing.
   *
   * @return false if a hash collides, which only a complete listing resolves consistently
   */
  boolean record(CatalogContents contents) {
    boolean unique = true;
    for (Entry entry : contents.entries()) {
      if (!CatalogContents.isSystemOid(entry.oid())) {
        String table = contents.find(entry.table()).orElse(entry).name().name();
        String known =
            tables.asMap().merge(entry.oid(), table, (a, b) -> a.equals(b) ? a : AMBIGUOUS);
        unique &= !known.equals(AMBIGUOUS);
      }
    }
    return unique;
  }
}
