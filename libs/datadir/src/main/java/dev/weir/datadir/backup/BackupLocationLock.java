package dev.weir.datadir.backup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * An exclusive lock on a backup location. Without it, one process could delete a file that another
 * is about to reference. The lock is an object that the holder rewrites every minute; a lock that
 * is no longer renewed is considered abandoned.
 */
public final class BackupLocationLock implements AutoCloseable {
  private static final String KEY = "lock";
  private static final int HOLDER_BYTES_MAX = 2_000;
  private static final Duration RENEW_INTERVAL = Duration.ofMinutes(1);

  /**
   * A lock that has not been renewed for this long is considered abandoned. The value exceeds the
   * expected clock skew and the expected duration of an object store outage.
   */
  private static final Duration EXPIRY = Duration.ofMinutes(10);

  private final ObjectStore store;
  private final byte[] holder;
  private final PeriodicTask renewals;
  private ObjectInfo held;

  private BackupLocationLock(ObjectStore store, byte[] holder, ObjectInfo held) {
    this.store = store;
    this.holder = holder;
    this.held = held;
    this.renewals = PeriodicTask.every("backup-lock", RENEW_INTERVAL, this::renew).start();
  }

  /**
   * Acquires the lock.
   *
   * @param owner identifies the caller, which takes over a lock that it left behind when it was
   *     killed; an owner must not run two processes at a time
   * @throws WeirException ALREADY_EXISTS, naming the holder, if the lock is held
   */
  public static BackupLocationLock acquire(BackupLocation location, String owner)
      throws IOException {
    ObjectStore store = location.store();
    byte[] holder =
        "process %s on %s, since %s\n%s"
            .formatted(
                ProcessHandle.current().pid(),
                hostName(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                owner)
            .getBytes(StandardCharsets.UTF_8);
    try (LockClaim claim = new LockClaim(store, owner)) {
      boolean alone = claim.tryAcquire(EXPIRY);
      Optional<ObjectInfo> other = store.head(KEY);
      boolean alive =
          other.isPresent()
              && System.currentTimeMillis() - other.get().modifiedEpochMillis() < EXPIRY.toMillis()
              && !readHolder(store).endsWith("\n" + owner);
      if (alone && !alive) {
        PutCondition unchanged =
            other.map(object -> PutCondition.ifMatch(object.etag())).orElse(PutCondition.IF_ABSENT);
        return new BackupLocationLock(store, holder, store.put(KEY, holder, unchanged));
      }
    } catch (PreconditionFailedException lostRace) {
      // Another process won the race; reported below.
    }
    throw new WeirException(
        ErrorCode.ALREADY_EXISTS,
        "Another backup is running in "
            + location
            + ": "
            + readHolder(store).lines().findFirst().orElse("")
            + ".",
        "Wait for the other backup to finish. If it was killed, try again in ten minutes.");
  }

  /** Returns the description of the holder, followed by a line with its owner. */
  private static String readHolder(ObjectStore store) throws IOException {
    try {
      return new String(store.readRange(KEY, 0, HOLDER_BYTES_MAX), StandardCharsets.UTF_8);
    } catch (NoSuchFileException released) {
      return "a process that is starting or has just finished";
    }
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException withoutName) {
      return "an unknown host";
    }
  }

  private synchronized void renew() throws IOException {
    held = store.put(KEY, holder, PutCondition.ifMatch(held.etag()));
  }

  /**
   * Renews the lock before a step that relies on it.
   *
   * @throws WeirException UNAVAILABLE if it expired and another process took it
   */
  synchronized void requireHeld() throws IOException {
    if (!isHeld()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "Another process has taken over the lock of " + store + ".",
          "Run the backup again.");
    }
    held = store.put(KEY, holder, PutCondition.NONE);
  }

  private boolean isHeld() throws IOException {
    return readHolder(store).equals(new String(holder, StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    renewals.close();
    synchronized (this) {
      if (isHeld()) {
        store.delete(List.of(KEY));
      }
    }
  }
}
