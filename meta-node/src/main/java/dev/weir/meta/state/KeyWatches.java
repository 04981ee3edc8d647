package dev.weir.meta.state;

import com.google.protobuf.ByteString;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the threads that wait for this node to apply a change to a key. A change that arrives in a
 * snapshot wakes no thread, so a wait must be bounded and followed by a read. Thread-safe.
 */
public final class KeyWatches {
  private final Map<ByteString, Set<Watch>> watches = new HashMap<>();

  /** Starts to watch keys. Call it before the read whose result may change. */
  public synchronized Watch watch(byte[]... keys) {
    Watch watch = new Watch();
    for (byte[] key : keys) {
      watch.keys.add(ByteString.copyFrom(key));
      watches.computeIfAbsent(watch.keys.getLast(), unused -> new HashSet<>()).add(watch);
    }
    return watch;
  }

  synchronized void applied(Transaction transaction) {
    for (Mutation mutation : transaction.getMutationsList()) {
      watches.getOrDefault(mutation.getKey(), Set.of()).forEach(watch -> watch.changes.release());
    }
  }

  private synchronized void remove(Watch watch) {
    for (ByteString key : watch.keys) {
      watches.computeIfPresent(
          key, (unused, all) -> all.remove(watch) && all.isEmpty() ? null : all);
    }
  }

  /** A subscription to some keys. */
  public final class Watch implements AutoCloseable {
    private final List<ByteString> keys = new ArrayList<>();
    private final Semaphore changes = new Semaphore(0);

    private Watch() {}

    /** Waits until a key may have changed since the previous call, or until the timeout. */
    public void await(long timeoutNanos) throws InterruptedException {
      if (changes.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS)) {
        changes.drainPermits();
      }
    }

    @Override
    public void close() {
      remove(this);
    }
  }
}
