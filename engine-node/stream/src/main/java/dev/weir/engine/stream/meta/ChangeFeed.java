package dev.weir.engine.stream.meta;

import dev.weir.contracts.meta.ChangeCursor;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies listeners of changes in meta. All listeners share one waiting call, and without
 * listeners nothing runs. Thread-safe.
 */
public final class ChangeFeed {
  private static final Duration WAIT = Duration.ofSeconds(4);

  /** Collects the changes of a busy warehouse into fewer calls. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Follows a failure or unknown changes, which make every listener reload its objects. */
  private static final Duration LONG_PAUSE = Duration.ofMillis(500);

  private final MetaServiceBlockingStub meta;
  private final String tenant;
  private final List<Consumer<MetaChanges>> listeners = new CopyOnWriteArrayList<>();
  private @Nullable PeriodicTask task;

  /** A listener's registration. */
  public interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  ChangeFeed(MetaServiceBlockingStub meta, String tenant) {
    this.meta = meta;
    this.tenant = tenant;
  }

  /**
   * Reports every change that is committed after this call. Call it before the reads whose results
   * may change.
   *
   * @param listener must not block
   */
  public synchronized Subscription subscribe(Consumer<MetaChanges> listener) {
    listeners.add(listener);
    if (task == null) {
      ChangeCursor cursor = new ChangeCursor(meta, tenant);
      task = PeriodicTask.paced("meta-changes", LONG_PAUSE, () -> deliver(cursor)).startNow();
    }
    return () -> unsubscribe(listener);
  }

  private Duration deliver(ChangeCursor cursor) {
    MetaChanges changes = cursor.next(WAIT);
    if (!changes.isEmpty()) {
      PeriodicTask.forEach(listeners, listener -> listener.accept(changes));
    }
    return changes.unknown() ? LONG_PAUSE : PAUSE;
  }

  private synchronized void unsubscribe(Consumer<MetaChanges> listener) {
    listeners.remove(listener);
    if (listeners.isEmpty() && task != null) {
      task.close();
      task = null;
    }
  }
}
