package dev.weir.meta.state;

import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.meta.v1.ListChangesRequest;
import dev.weir.contracts.meta.v1.ListChangesResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * The objects that this node's latest log entries have changed, in memory. Unlike {@link
 * KeyWatches}, it lets a caller continue from a log position, so no change between two calls is
 * lost. Thread-safe.
 */
public final class ChangeJournal {
  /** With the longest names, a response stays below gRPC's limit of 4 MiB. */
  static final int OBJECTS_MAX = 2_048;

  /** Shorter than the timeout of a caller's attempt. */
  private static final long WAIT_MILLIS_MAX = 4_000;

  /** An object and its tenant. */
  record Subject(String tenant, ChangedObject object) {}

  /** The index of each object's last change, oldest first. */
  private final SequencedMap<Subject, Long> changes = new LinkedHashMap<>();

  private long completeAfter;
  private long position;
  private boolean closed;

  ChangeJournal(long position) {
    this.position = position;
    this.completeAfter = position;
  }

  synchronized void applied(long index, List<TransactionPlan.Change> writes) {
    position = index;
    for (TransactionPlan.Change write : writes) {
      Subject subject = StateKeys.subjectOf(write.key());
      if (subject != null) {
        changes.putLast(subject, index);
        notifyAll();
      }
    }
    while (changes.size() > OBJECTS_MAX) {
      completeAfter = changes.pollFirstEntry().getValue();
    }
  }

  /** Starts again at the position of a snapshot, whose changes are unknown. */
  synchronized void reset(long index) {
    changes.clear();
    position = index;
    completeAfter = index;
    notifyAll();
  }

  /** Returns the changes after a position as soon as there are any, or none after the wait. */
  public synchronized ListChangesResponse await(ListChangesRequest request)
      throws InterruptedException {
    long waitMillis = Math.min(Integer.toUnsignedLong(request.getWaitMillis()), WAIT_MILLIS_MAX);
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    while (true) {
      ListChangesResponse response = list(request);
      long remaining = deadline - System.nanoTime();
      if (response.getIncomplete() || response.getObjectsCount() > 0 || remaining <= 0 || closed) {
        return response;
      }
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
    }
  }

  private ListChangesResponse list(ListChangesRequest request) {
    ListChangesResponse.Builder response = ListChangesResponse.newBuilder().setPosition(position);
    long after = request.getAfter();
    // A position in the future can be from the log of a group that was replaced.
    if (!request.hasAfter() || after < completeAfter || after > position) {
      return response.setIncomplete(true).build();
    }
    for (Map.Entry<Subject, Long> change : changes.reversed().entrySet()) {
      if (change.getValue() <= after) {
        break;
      }
      if (change.getKey().tenant().equals(request.getTenant())) {
        response.addObjects(change.getKey().object());
      }
    }
    return response.build();
  }

  /** Ends all waits, which would otherwise delay the shutdown of the node. */
  public synchronized void endWaits() {
    closed = true;
    notifyAll();
  }
}
