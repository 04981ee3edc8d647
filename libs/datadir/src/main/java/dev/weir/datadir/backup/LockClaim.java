package dev.weir.datadir.backup;

import dev.weir.contracts.hash.Sha256;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;

/**
 * The exclusive right to examine and write a {@link BackupLocationLock}, also on a store that
 * ignores the conditions of puts. Each contender writes its own object and then lists the others,
 * so at least one of any two sees the other. The contender with the higher key withdraws (the
 * one-bit algorithm of Burns and Lamport).
 */
final class LockClaim implements AutoCloseable {
  private static final String PREFIX = "lock-claim-";
  private static final int OWNER_HASH_BYTES = 16;
  private static final int LISTINGS_MAX = 100;
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final ObjectStore store;
  private final String key;

  /** An owner always has the same key, so it replaces the claim that it left when it was killed. */
  LockClaim(ObjectStore store, String owner) {
    this.store = store;
    this.key = PREFIX + Sha256.hex(owner, OWNER_HASH_BYTES);
  }

  /**
   * Returns whether the caller is the only contender. The claim must be closed in either case.
   *
   * @param expiry the age at which another claim counts as abandoned
   */
  boolean tryAcquire(Duration expiry) throws IOException {
    long since =
        store.put(key, new byte[1], PutCondition.NONE).modifiedEpochMillis() - expiry.toMillis();
    for (int i = 0; i < LISTINGS_MAX; i++) {
      List<String> others =
          store.list(PREFIX, "", store.pageSizeMax()).stream()
              .filter(claim -> claim.modifiedEpochMillis() > since && !claim.key().equals(key))
              .map(ObjectInfo::key)
              .toList();
      if (others.isEmpty() || others.getFirst().compareTo(key) < 0) {
        return others.isEmpty();
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw (IOException) new InterruptedIOException(key).initCause(interrupted);
      }
    }
    return false;
  }

  @Override
  public void close() {
    try {
      store.delete(List.of(key));
    } catch (IOException expected) {
      // The claim expires. A failure here would abandon a lock that was just acquired.
    }
  }
}
