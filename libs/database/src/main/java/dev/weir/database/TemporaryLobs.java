package dev.weir.database;

import org.h2.engine.Database;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.db.LobStorageMap.BlobReference;
import org.h2.store.LobStorageFrontend;
import org.h2.value.Value;
import org.h2.value.ValueNull;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the temporary large objects that a killed process or a failed write has left in H2.
 *
 * <p>Readers create these objects and a background thread removes them, both without the {@link
 * WriterPermit}, so a commit can store one without its reference or its blocks. H2 itself removes
 * them only when it closes. By then, the missing blocks' ids can belong to another object, which
 * would lose its content.
 */
final class TemporaryLobs {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryLobs.class);

  private TemporaryLobs() {}

  /** Must run before the first transaction of a writable database. */
  static void removeAll(Database engine) {
    MVStore store = engine.getStore().getMvStore();
    MVMap<Long, byte[]> temporary = store.openMap("tempLobMap");
    MVMap<BlobReference, Value> references = store.openMap("lobRef");
    // H2 asserts that each object has a reference.
    temporary.forEach(
        (id, blocks) -> references.put(new BlobReference(blocks, id), ValueNull.INSTANCE));
    try {
      engine.getLobStorage().removeAllForTable(LobStorageFrontend.TABLE_TEMP);
    } catch (RuntimeException e) {
      // The list of a very large object's blocks is itself a block, which can be missing.
      LOG.warn("cannot free the space of temporary large objects in the metadata DB", e);
      temporary.clear();
    }
  }
}
