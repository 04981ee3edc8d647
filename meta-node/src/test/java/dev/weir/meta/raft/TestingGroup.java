package dev.weir.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A group of meta nodes in this JVM, on free ports, that can be stopped, wiped and restarted. */
public final class TestingGroup implements AutoCloseable {
  public static final int NODES = 3;

  private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(60);

  private final Path folder;
  private final List<MetaConfig.Peer> peers;
  private final int founders;
  private final long snapshotEveryEntries;
  private final long timeoutMillis;
  private final AtomicReferenceArray<RaftNode> nodes;
  private long diskReserveBytes = MetaConfig.DISK_RESERVE_BYTES_DEFAULT;

  private TestingGroup(
      Path folder, int size, int founders, long snapshotEveryEntries, long timeoutMillis) {
    this.folder = folder;
    this.timeoutMillis = timeoutMillis;
    this.peers = new CopyOnWriteArrayList<>(peers(size));
    this.founders = founders;
    this.nodes = new AtomicReferenceArray<>(size);
    this.snapshotEveryEntries = snapshotEveryEntries;
  }

  public static TestingGroup start(Path folder, long snapshotEveryEntries) {
    return start(folder, snapshotEveryEntries, 5_000);
  }

  public static TestingGroup start(Path folder, long snapshotEveryEntries, long timeoutMillis) {
    TestingGroup group =
        new TestingGroup(folder, NODES, NODES, snapshotEveryEntries, timeoutMillis);
    group.startAll();
    return group;
  }

  /** Starts a group whose disks appear to be full. */
  static TestingGroup startFull(Path folder) {
    TestingGroup group = new TestingGroup(folder, NODES, NODES, 200, 20_000);
    group.diskReserveBytes = Long.MAX_VALUE;
    group.startAll();
    return group;
  }

  /** Starts a single-member group. Up to {@code size - 1} other nodes can be started and added. */
  static TestingGroup startOne(
      Path folder, int size, long snapshotEveryEntries, long timeoutMillis) {
    TestingGroup group = new TestingGroup(folder, size, 1, snapshotEveryEntries, timeoutMillis);
    group.start(0);
    return group;
  }

  /** Returns the maximum number of nodes. */
  int size() {
    return peers.size();
  }

  /** Returns the first {@code count} nodes. */
  List<MetaConfig.Peer> first(int count) {
    return List.copyOf(peers.subList(0, count));
  }

  private static List<MetaConfig.Peer> peers(int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> new MetaConfig.Peer("n" + i, "127.0.0.1", TestingPorts.findFree()))
        .toList();
  }

  private MetaConfig config(int node) {
    return new MetaConfig(
        peers.get(node),
        null,
        node < founders ? first(founders) : List.of(),
        dataFolder(node),
        "warehouse",
        null,
        snapshotEveryEntries,
        timeoutMillis,
        timeoutMillis,
        diskReserveBytes,
        MetaConfig.Bootstrap.standard("token"));
  }

  public Path dataFolder(int node) {
    return folder.resolve("n" + node);
  }

  public void start(int node) {
    nodes.set(node, RaftNode.start(config(node)));
  }

  public void startAll() {
    IntStream.range(0, size()).forEach(this::start);
  }

  public void stop(int node) {
    RaftNode running = nodes.getAndSet(node, null);
    if (running != null) {
      running.close();
    }
  }

  public void stopAll() {
    IntStream.range(0, size()).forEach(this::stop);
  }

  /** Deletes the node's data directory. */
  public void wipe(int node) {
    try (Stream<Path> walk = Files.walk(dataFolder(node))) {
      for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a node with an empty disk and a new ID at the same address, like a replaced pod. */
  void replace(int node) {
    stop(node);
    wipe(node);
    MetaConfig.Peer lost = peers.get(node);
    peers.set(node, new MetaConfig.Peer(lost.id() + "-new", lost.host(), lost.port()));
    start(node);
  }

  public Optional<RaftNode> node(int node) {
    return Optional.ofNullable(nodes.get(node));
  }

  /** Waits for a leader that a majority recognizes. */
  public int awaitLeader() {
    int[] leader = {-1};
    await(
        () -> {
          leader[0] = leader();
          return leader[0] >= 0;
        });
    return leader[0];
  }

  private int leader() {
    for (int i = 0; i < size(); i++) {
      RaftNode node = nodes.get(i);
      if (node != null && node.status().leaderId().equals(peers.get(i).id())) {
        return i;
      }
    }
    return -1;
  }

  public int anyFollower() {
    int leader = awaitLeader();
    return (leader + 1) % NODES;
  }

  /**
   * Retries a call until the group responds, since a busy machine may exceed the call's timeout.
   */
  static void retryUntilAvailable(Runnable call) {
    await(
        () -> {
          try {
            call.run();
            return true;
          } catch (WeirException e) {
            assertThat(e.code()).isIn(ErrorCode.UNAVAILABLE, ErrorCode.COMMIT_STATE_UNKNOWN);
            return false;
          }
        });
  }

  public static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + AWAIT_TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("did not come true within " + AWAIT_TIMEOUT);
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  @Override
  public void close() {
    stopAll();
  }
}
