package dev.weir.engine.stream.postgres;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StoreCapability;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The copies of a {@link SlotCheckpoint} on a store without conditional writes, where the delayed
 * put of an earlier reader can replace the checkpoint. Each copy has a unique key that starts with
 * its position, and a reader deletes only the copies that it has listed or written. Not
 * thread-safe.
 */
final class CheckpointCopies {
  private final ObjectStore store;
  private final String prefix;

  /** In the order of their positions. */
  private List<String> keys = List.of();

  CheckpointCopies(ObjectStore store, String checkpointKey) {
    this.store = store;
    this.prefix = checkpointKey + ".";
  }

  /** Lists the copies, and returns the key of the furthest copy if it is beyond a position. */
  Optional<String> findBeyond(long confirmed) throws IOException {
    list();
    return keys.isEmpty() || keys.getLast().compareTo(prefixOf(confirmed + 1)) < 0
        ? Optional.empty()
        : Optional.of(keys.getLast());
  }

  /** Replaces the known copies. Must return before the slot is confirmed. */
  void write(long confirmed, byte[] content) throws IOException {
    List<String> superseded = keys;
    keys =
        hasConditionalWrites()
            ? List.of()
            : List.of(
                store
                    .put(prefixOf(confirmed) + UUID.randomUUID(), content, PutCondition.NONE)
                    .key());
    delete(superseded);
  }

  void deleteAll() throws IOException {
    list();
    delete(keys);
  }

  private void delete(List<String> copies) throws IOException {
    if (!copies.isEmpty()) {
      store.delete(copies);
    }
  }

  private void list() throws IOException {
    keys = store.list(prefix, "", store.pageSizeMax()).stream().map(ObjectInfo::key).toList();
  }

  private String prefixOf(long confirmed) {
    return prefix + HexFormat.of().toHexDigits(confirmed) + ".";
  }

  private boolean hasConditionalWrites() throws IOException {
    List<StoreCapability> known = store.capabilities();
    return (known.isEmpty() ? store.probe() : known)
        .contains(StoreCapability.supported(StoreCapability.CONDITIONAL_WRITES));
  }
}
