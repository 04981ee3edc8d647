package dev.weir.meta.catalog;

import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.iceberg.TableRelocator;
import java.io.IOException;
import java.util.List;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relocates a tenant's tables and views whose metadata pointers refer to a previous location of the
 * object store. A table's pointer is updated only after its files are rewritten, so the next
 * startup can complete an interrupted relocation. Stateless.
 */
public final class RelationRelocator {
  private static final Logger LOG = LoggerFactory.getLogger(RelationRelocator.class);
  private static final int PAGE = 1_000;
  private static final byte[] FROM_FIRST = {};

  private RelationRelocator() {}

  /**
   * Relocates all moved relations. A relation that cannot be read is logged and skipped, so that
   * the others remain usable.
   *
   * @return the number of relocated relations
   * @throws WeirException like {@link MetaLog#write}
   */
  public static int relocate(MetaLog log, String tenant, TableRelocator tables) {
    // A dropped table moves through the prefixes in this order, also during the relocation.
    return relocate(log, tenant, StateKeys.relations(tenant), tables)
        + relocate(log, tenant, StateKeys.droppedTables(tenant), tables)
        + relocate(log, tenant, StateKeys.purges(), tables)
        + relocate(log, tenant, StateKeys.droppedView(tenant, ""), tables);
  }

  private static int relocate(MetaLog log, String tenant, byte[] prefix, TableRelocator tables) {
    byte[] after = FROM_FIRST;
    int relocated = 0;
    while (true) {
      byte[] from = after;
      List<StateView.Entry> page = log.read(view -> view.scan(prefix, from, PAGE));
      for (StateView.Entry entry : page) {
        RelationRecord relation = CatalogRecords.relationOf(entry);
        if (!tables.isCurrent(relation.getMetadataLocation())
            && relocate(log, tenant, entry, relation, tables)) {
          relocated++;
        }
        after = entry.key();
      }
      if (page.size() < PAGE) {
        return relocated;
      }
    }
  }

  private static boolean relocate(
      MetaLog log,
      String tenant,
      StateView.Entry entry,
      RelationRecord relation,
      TableRelocator tables) {
    String name = relation.getMetadataLocation();
    String newLocation;
    try {
      newLocation = tables.relocate(relation.getMetadataLocation());
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot relocate moved metadata file {}", name, e);
      return false;
    }
    try {
      ConditionalWrite.of(tenant)
          .changesCatalog()
          .requireUnchanged(
              entry.key(),
              entry.value().changedAt(),
              () ->
                  new CommitFailedException("%s was changed concurrently during relocation", name))
          .put(entry.key(), relation.toBuilder().setMetadataLocation(newLocation).build())
          .commit(log);
    } catch (CommitFailedException changed) {
      if (relation.hasDrop()) {
        // The purger has found that its retention ended.
        return false;
      }
      throw changed;
    }
    return true;
  }
}
