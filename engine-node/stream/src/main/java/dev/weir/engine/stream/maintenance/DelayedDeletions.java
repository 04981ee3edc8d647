package dev.weir.engine.stream.maintenance;

import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of removed snapshots, until their readers have had time to finish. The queue is in
 * memory; VACUUM deletes the files that it loses or has no room for. Thread-safe.
 */
final class DelayedDeletions {
  private static final Logger LOG = LoggerFactory.getLogger(DelayedDeletions.class);

  /** Maximum number of queued files; about 50 MB. */
  private static final int FILES_MAX = 250_000;

  private record Batch(Instant due, List<String> keys) {}

  private final ObjectStore store;
  private final Queue<Batch> batches = new ArrayDeque<>();
  private int files;

  DelayedDeletions(ObjectStore store) {
    this.store = store;
  }

  synchronized void add(Collection<String> locations, Instant due) {
    if (files + locations.size() > FILES_MAX) {
      LOG.warn("too many files await deletion, leaving some to VACUUM: count={}", locations.size());
      return;
    }
    batches.add(new Batch(due, locations.stream().map(store::keyOf).toList()));
    files += locations.size();
  }

  /** Deletes the files that are due. After a failure, the next call tries again. Not reentrant. */
  void deleteDue(Instant now) throws IOException {
    for (Batch batch = next(now); batch != null; batch = next(now)) {
      store.delete(batch.keys());
      synchronized (this) {
        files -= batches.remove().keys().size();
      }
    }
  }

  private synchronized @Nullable Batch next(Instant now) {
    Batch first = batches.peek();
    return first == null || first.due().isAfter(now) ? null : first;
  }
}
