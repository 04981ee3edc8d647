package dev.weir.database;

import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.db.LobStorageMap.BlobReference;
import org.h2.value.Value;

/**
 * Discards the temporary large objects that a killed process or a failed write has left in H2.
 *
 * <p>Readers create these objects and a background thread removes them, both without the {@link
 * WriterPermit}, so a commit can store one without its reference or its blocks. The missing blocks'
 * ids are then reused, and H2 would delete another object's content when it closes.
 */
final class TemporaryLobs {
  private TemporaryLobs() {}

  /**
   * Must run before the first transaction of a writable database. Frees no blocks, because an
   * earlier release may have given their ids to a row.
   */
  static void discardAll(MVStore store) {
    MVMap<Long, byte[]> temporary = store.openMap("tempLobMap");
    MVMap<BlobReference, Value> references = store.openMap("lobRef");
    temporary.forEach((id, blocks) -> references.remove(new BlobReference(blocks, id)));
    temporary.clear();
  }
}
