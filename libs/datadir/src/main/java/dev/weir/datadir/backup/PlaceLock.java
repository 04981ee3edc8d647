package dev.weir.datadir.backup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The right to change a place of backups, held by one process at a time: what one removes, another
 * could be about to name. It is an object that its holder writes again each minute; of one that is
 * older nobody is left.
 */
public final class PlaceLock implements AutoCloseable {
  private static final String KEY = "lock";
  private static final Duration RENEWED_EVERY = Duration.ofMinutes(1);

  /** Longer than clocks of machines differ and a store may be away. */
  private static final Duration DEAD_AFTER = Duration.ofMinutes(10);

  private final ObjectStore store;
  private final byte[] holder;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private ObjectInfo held;

  private PlaceLock(ObjectStore store, byte[] holder, ObjectInfo held) {
    this.store = store;
    this.holder = holder;
    this.held = held;
    long millis = RENEWED_EVERY.toMillis();
    timer.scheduleWithFixedDelay(this::renew, millis, millis, TimeUnit.MILLISECONDS);
  }

  /**
   * Takes it.
   *
   * @throws WeirException ALREADY_EXISTS, naming who holds it
   */
  public static PlaceLock take(BackupPlace place) throws IOException {
    ObjectStore store = place.store();
    byte[] holder =
        "process %d on %s, since %s"
            .formatted(
                ProcessHandle.current().pid(),
                hostName(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS))
            .getBytes(StandardCharsets.UTF_8);
    try {
      Optional<ObjectInfo> other = store.head(KEY);
      boolean alive =
          other.isPresent()
              && System.currentTimeMillis() - other.get().modifiedEpochMillis()
                  < DEAD_AFTER.toMillis();
      if (!alive) {
        PutCondition unchanged =
            other.map(object -> PutCondition.ifMatch(object.etag())).orElse(PutCondition.IF_ABSENT);
        return new PlaceLock(store, holder, store.put(KEY, holder, unchanged));
      }
    } catch (PreconditionFailedException another) {
      // It was quicker; told below.
    }
    throw new WeirException(
        ErrorCode.ALREADY_EXISTS,
        "Another backup works in "
            + place
            + ": "
            + new String(store.readRange(KEY, 0, 1_000), StandardCharsets.UTF_8)
            + ".",
        "Wait until it is done. If it was killed, try again ten minutes later.");
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException withoutName) {
      return "a machine without a name";
    }
  }

  private synchronized void renew() {
    try {
      held = store.put(KEY, holder, PutCondition.ifMatch(held.etag()));
    } catch (IOException away) {
      // The next time, then; a store that stays away ends the backup by itself.
    }
  }

  @Override
  public void close() throws IOException {
    timer.shutdownNow();
    synchronized (this) {
      store.delete(List.of(KEY));
    }
  }
}
