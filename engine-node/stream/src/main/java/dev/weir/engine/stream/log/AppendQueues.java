package dev.weir.engine.stream.log;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/**
 * Groups the batches of a table that arrive while its previous group is being written. A table's
 * groups are written one at a time, so the log has a gateway's batches in their order of arrival.
 * Thread-safe.
 */
final class AppendQueues {
  private static final long GROUP_BYTES_MAX = 16L << 20;

  // These two limits bound the size of a group's Raft entry.
  private static final int GROUP_BATCHES_MAX = 200;
  private static final int GROUP_FILTER_LENGTH_MAX = 64 * 1024;

  private final GroupWriter writer;
  private final long queuedBytesMax;

  /** A table has a queue exactly while a thread writes its groups. */
  private final Map<StreamLog.Target, Deque<PendingBatch>> queues = new HashMap<>();

  private long queuedBytes;

  AppendQueues(GroupWriter writer, long queuedBytesMax) {
    this.writer = writer;
    this.queuedBytesMax = queuedBytesMax;
  }

  StreamLog.Receipt append(PendingBatch batch) throws InterruptedException {
    enqueue(batch);
    try {
      return batch.receipt().get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WeirException known) {
        throw new WeirException(known.code(), known.getMessage(), known.hint(), known);
      }
      throw new IllegalStateException("cannot append to " + batch.table().name(), e.getCause());
    }
  }

  private synchronized void enqueue(PendingBatch batch) {
    if (queuedBytes > 0 && queuedBytes + batch.segment().bytes() > queuedBytesMax) {
      throw new WeirException(
          ErrorCode.BACKLOG_FULL,
          "this gateway has " + queuedBytes + " bytes of rows that wait for the object store",
          "Send the batch again in a moment, and have fewer batches in flight.");
    }
    queuedBytes += batch.segment().bytes();
    if (!queues.containsKey(batch.table())) {
      Thread.ofVirtual().name("log-append").start(() -> drain(batch.table()));
    }
    queues.computeIfAbsent(batch.table(), unused -> new ArrayDeque<>()).add(batch);
  }

  private void drain(StreamLog.Target table) {
    List<PendingBatch> group = nextGroup(table);
    while (!group.isEmpty()) {
      List<Runnable> responses;
      try {
        responses = writer.write(table, group);
      } catch (RuntimeException | Error e) {
        responses =
            group.stream()
                .<Runnable>map(batch -> () -> batch.receipt().completeExceptionally(e))
                .toList();
      }
      // Release the capacity first, because a sender may follow its receipt with another batch.
      release(group);
      responses.forEach(Runnable::run);
      group = nextGroup(table);
    }
  }

  private synchronized void release(List<PendingBatch> group) {
    queuedBytes -= group.stream().mapToLong(batch -> batch.segment().bytes()).sum();
  }

  private synchronized List<PendingBatch> nextGroup(StreamLog.Target table) {
    Deque<PendingBatch> queue = Objects.requireNonNull(queues.get(table));
    List<PendingBatch> group = new ArrayList<>();
    long bytes = 0;
    long filterLength = 0;
    while (!queue.isEmpty() && group.size() < GROUP_BATCHES_MAX) {
      bytes += queue.element().segment().bytes();
      filterLength += Objects.toString(queue.element().segment().rowFilter(), "").length();
      if (!group.isEmpty() && (bytes > GROUP_BYTES_MAX || filterLength > GROUP_FILTER_LENGTH_MAX)) {
        break;
      }
      group.add(queue.remove());
    }
    if (group.isEmpty()) {
      queues.remove(table);
    }
    return group;
  }
}
