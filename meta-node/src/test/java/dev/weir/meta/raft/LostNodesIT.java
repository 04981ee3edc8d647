package dev.weir.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests thousands of commits from racing writers while nodes fail one after another. */
@Tag("long")
class LostNodesIT {
  private static final long TIMEOUT_MILLIS = 20_000;
  private static final int WRITERS = 96;
  private static final int POINTERS = 64;
  private static final long SNAPSHOT_EVERY_ENTRIES = 1_500;

  @TempDir Path folder;

  @Test
  void shouldNeitherLoseNorDuplicateCommitsWhenNodesFail() throws Exception {
    try (TestingGroup group = TestingGroup.start(folder, SNAPSHOT_EVERY_ENTRIES, TIMEOUT_MILLIS);
        RacingWriters writers = new RacingWriters(group, WRITERS, POINTERS)) {
      // Given writers that compete to update the same keys
      writers.awaitMore(2_500);

      // When the leader stops and restarts
      int leader = group.awaitLeader();
      group.stop(leader);
      writers.awaitMore(500);
      group.start(leader);
      writers.awaitMore(2_000);

      // And a follower loses its disk
      int follower = group.anyFollower();
      group.stop(follower);
      group.wipe(follower);
      writers.awaitMore(500);
      // Wait until the other nodes have purged the start of their logs, so that the follower must
      // recover from a snapshot.
      TestingGroup.await(() -> othersHavePurged(group, follower));
      group.start(follower);
      writers.awaitMore(2_000);
      TestingGroup.await(() -> caughtUp(group, follower));
      AtomicLong first = new AtomicLong(-1);
      TestingGroup.await(
          () -> {
            firstLogEntry(group.dataFolder(follower)).ifPresent(first::set);
            return first.get() >= 0;
          });
      assertThat(first).hasPositiveValue();

      // And all nodes are restarted
      group.stopAll();
      group.startAll();
      writers.awaitMore(2_500);
      writers.finish();

      // Then
      writers.assertNothingLostOrDoubled();
    }
  }

  private static boolean caughtUp(TestingGroup group, int node) {
    int leader = group.awaitLeader();
    return group.node(node).orElseThrow().status().appliedIndex()
        >= group.node(leader).orElseThrow().status().appliedIndex() - SNAPSHOT_EVERY_ENTRIES;
  }

  private static boolean othersHavePurged(TestingGroup group, int node) {
    return IntStream.range(0, TestingGroup.NODES)
        .filter(other -> other != node)
        .allMatch(other -> firstLogEntry(group.dataFolder(other)).orElse(0) > 0);
  }

  /**
   * Returns the first index of a node's log, which is above 0 if the node received a snapshot.
   * Returns empty if the node has no log yet, as just after a snapshot, or if its segment files are
   * being replaced.
   */
  private static OptionalLong firstLogEntry(Path dataFolder) {
    try (Stream<Path> walk = Files.walk(dataFolder)) {
      return walk.map(path -> path.getFileName().toString())
          .filter(name -> name.startsWith("log_"))
          .mapToLong(name -> Long.parseLong(name.replaceAll("^log_(inprogress_)?(\\d+).*$", "$2")))
          .min();
    } catch (IOException | UncheckedIOException purgedMeanwhile) {
      return OptionalLong.empty();
    }
  }
}
