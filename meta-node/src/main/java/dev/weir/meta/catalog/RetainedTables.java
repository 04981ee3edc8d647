package dev.weir.meta.catalog;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.DropRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.StorageFailures;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;

/**
 * The records of dropped tables whose files are retained, so that the drop can be undone. A record
 * is keyed by the table's UUID and expires after the table's snapshot retention. Stateless.
 */
final class RetainedTables {
  /** Retention of a table that does not set {@code history.expire.max-snapshot-age-ms}. */
  private static final Duration RETENTION_DEFAULT = Duration.ofDays(7);

  /** Upper bound of the retention, which keeps the expiry time from overflowing. */
  private static final Duration RETENTION_MAX = Duration.ofDays(365_000);

  private static final int PAGE = 1_000;

  private RetainedTables() {}

  /**
   * Extends a write that removes a table's name to retain the table. Every retained drop goes
   * through this method.
   *
   * @param userId the user who drops the table
   * @param grants the bound grants that the same write deletes
   */
  static void retain(
      ConditionalWrite write,
      CatalogContext context,
      TableIdentifier name,
      RelationRecord table,
      String userId,
      List<DropRecord.RoleGrant> grants) {
    long now = context.purges().nowMillis();
    DropRecord.Builder drop =
        DropRecord.newBuilder()
            .setTenant(context.tenant())
            .addAllNamespace(List.of(name.namespace().levels()))
            .setName(name.name())
            .setUserId(userId)
            .setDroppedMillis(now)
            .setExpiresMillis(now + retentionMillis(context, table))
            .addAllGrants(grants);
    write.put(
        StateKeys.droppedTable(context.tenant(), table.getUuid()),
        table.toBuilder().setDrop(drop).build());
  }

  private static long retentionMillis(CatalogContext context, RelationRecord table) {
    try {
      long millis =
          context
              .metadata()
              .load(table.getMetadataLocation())
              .propertyAsLong(TableProperties.MAX_SNAPSHOT_AGE_MS, RETENTION_DEFAULT.toMillis());
      return Math.clamp(millis, 0, RETENTION_MAX.toMillis());
    } catch (RuntimeException unreadable) {
      if (StorageFailures.isUnavailable(unreadable)) {
        throw StorageFailures.toWeirException("reading the table's retention", unreadable);
      }
      // A table with missing or corrupt metadata must remain droppable.
      return RETENTION_DEFAULT.toMillis();
    }
  }

  /** Visits the entries under a key prefix, one page per read. */
  static void forEach(MetaLog log, byte[] prefix, Consumer<StateView.Entry> visitor) {
    byte[] after = {};
    while (true) {
      byte[] from = after;
      List<StateView.Entry> page = log.read(view -> List.copyOf(view.scan(prefix, from, PAGE)));
      page.forEach(visitor);
      if (page.size() < PAGE) {
        return;
      }
      after = page.getLast().key();
    }
  }

  /**
   * Returns the UUIDs of a tenant's current tables and views. They include a dropped table whose
   * metadata file was registered again, which therefore must be neither purged nor undropped.
   */
  static Set<String> liveUuids(MetaLog log, String tenant) {
    Set<String> uuids = new HashSet<>();
    forEach(
        log,
        StateKeys.relations(tenant),
        entry -> uuids.add(CatalogRecords.relationOf(entry).getUuid()));
    return uuids;
  }

  /**
   * Ends a table's retention and hands its files to the {@link TablePurger}.
   *
   * @param live the result of {@link #liveUuids}
   * @throws CommitFailedException if the table was undropped or purged concurrently
   */
  static void release(MetaLog log, StateView.Entry entry, Set<String> live) {
    RelationRecord table = CatalogRecords.relationOf(entry);
    ConditionalWrite write =
        ConditionalWrite.of(table.getDrop().getTenant())
            .requireUnchanged(
                entry.key(),
                entry.value().changedAt(),
                () -> new CommitFailedException("The dropped table was changed concurrently"))
            .delete(entry.key());
    if (!live.contains(table.getUuid())) {
      write.put(
          StateKeys.purge(table.getMetadataLocation()), table.toBuilder().clearDrop().build());
    }
    write.commit(log);
  }

  /** Releases the tables of all tenants whose retention has ended. */
  static void releaseExpired(MetaLog log, long nowMillis) {
    Map<String, Set<String>> live = new HashMap<>();
    forEach(
        log,
        StateKeys.droppedTables(),
        entry -> {
          DropRecord drop = CatalogRecords.relationOf(entry).getDrop();
          if (drop.getExpiresMillis() <= nowMillis) {
            try {
              release(
                  log,
                  entry,
                  live.computeIfAbsent(drop.getTenant(), tenant -> liveUuids(log, tenant)));
            } catch (CommitFailedException releasedByAnotherNode) {
              return;
            }
          }
        });
  }
}
