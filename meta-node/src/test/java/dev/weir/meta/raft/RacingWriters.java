package dev.weir.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.Condition;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Concurrent writers that compete to increment a few version counters (pointers), through any
 * available node, until they are stopped. Each commit is a compare-and-set that also records its
 * writer, so that every acknowledged version can be verified afterwards.
 */
final class RacingWriters implements AutoCloseable {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final TestingGroup group;
  private final int pointers;
  private final AtomicInteger acknowledged = new AtomicInteger();

  /** The writer whose commit was acknowledged, by version. */
  private final Map<String, String> winners = new ConcurrentHashMap<>();

  /** Versions that were acknowledged to two writers. */
  private final Queue<String> doubled = new ConcurrentLinkedQueue<>();

  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;

  RacingWriters(TestingGroup group, int writers, int pointers) {
    this.group = group;
    this.pointers = pointers;
    for (int i = 0; i < writers; i++) {
      int first = i % group.size();
      threads.add(Thread.ofVirtual().start(() -> run(first)));
    }
  }

  /**
   * Waits until {@code more} additional versions are committed. Keeps waiting as long as the
   * writers make progress.
   */
  void awaitMore(int more) {
    int desired = acknowledged.get() + more;
    for (int seen = acknowledged.get(); seen < desired; seen = acknowledged.get()) {
      int before = seen;
      TestingGroup.await(() -> acknowledged.get() > before);
    }
  }

  private void run(int firstNode) {
    int node = firstNode;
    while (!stopped) {
      RaftNode through = group.node(node).orElse(null);
      if (through == null) {
        // Without a pause, writers that find no node would starve a starting node of CPU.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
      if (through == null || !attempt(through)) {
        node = (node + 1) % group.size();
      }
    }
  }

  /** Attempts one commit. Returns false if the node is currently unavailable. */
  private boolean attempt(RaftNode node) {
    int pointer = ThreadLocalRandom.current().nextInt(pointers);
    String key = "pointer/" + pointer;
    try {
      Versioned<byte[]> before = node.read(view -> view.find(bytes(key)));
      int version = before == null ? 1 : 1 + Integer.parseInt(text(before.value()));
      String record = "version/" + pointer + "/" + version;
      String writer = UUID.randomUUID().toString();
      Outcome outcome = node.write(move(key, before, version, record, writer));
      if (outcome.getStatus() == Outcome.Status.COMMITTED
          || outcome.getStatus() == Outcome.Status.REPLAYED) {
        won(record, writer);
      }
      return true;
    } catch (WeirException e) {
      boolean expected =
          e.code() == ErrorCode.UNAVAILABLE || e.code() == ErrorCode.COMMIT_STATE_UNKNOWN;
      if (!expected) {
        throw e;
      }
      return false;
    }
  }

  private void won(String record, String writer) {
    String other = winners.putIfAbsent(record, writer);
    if (other != null) {
      doubled.add(record);
    }
    acknowledged.incrementAndGet();
  }

  private static Transaction move(
      String key, Versioned<byte[]> before, int version, String record, String writer) {
    Condition.Builder unchanged = Condition.newBuilder().setKey(ByteString.copyFromUtf8(key));
    if (before == null) {
      unchanged.setAbsent(true);
    } else {
      unchanged.setChangedAt(before.changedAt());
    }
    return Transaction.newBuilder()
        .setTenant("t")
        .setRequestId(writer)
        .setProposedMillis(System.currentTimeMillis())
        .addConditions(unchanged)
        .addMutations(put(key, Integer.toString(version)))
        .addMutations(put(record, writer))
        .build();
  }

  private static Mutation put(String key, String value) {
    return Mutation.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setPut(ByteString.copyFromUtf8(value))
        .build();
  }

  /** Returns the writer of each version, as recorded in the state. */
  private static Map<String, String> recorded(RaftNode node) {
    Map<String, String> recorded = new ConcurrentHashMap<>();
    node.read(view -> view.scan(bytes("version/"), new byte[0], Integer.MAX_VALUE))
        .forEach(entry -> recorded.put(text(entry.key()), text(entry.value().value())));
    return recorded;
  }

  /** Returns the total number of versions, which is the sum of all pointers. */
  private static int versions(RaftNode node) {
    List<StateView.Entry> entries =
        node.read(view -> view.scan(bytes("pointer/"), new byte[0], Integer.MAX_VALUE));
    return entries.stream().mapToInt(entry -> Integer.parseInt(text(entry.value().value()))).sum();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /**
   * Asserts that no version was acknowledged to two writers, and that every acknowledged version is
   * stored on every node.
   */
  void assertNothingLostOrDoubled() {
    assertThat(doubled).isEmpty();
    for (int i = 0; i < group.size(); i++) {
      RaftNode node = group.node(i).orElseThrow();
      assertThat(recorded(node)).containsAllEntriesOf(winners).hasSize(versions(node));
    }
  }

  /** Stops the writers and waits until each knows the outcome of its last write. */
  void finish() throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Override
  public void close() throws InterruptedException {
    finish();
  }
}
