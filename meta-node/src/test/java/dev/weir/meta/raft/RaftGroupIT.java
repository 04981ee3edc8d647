package dev.weir.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftGroupIT {
  private static final long SNAPSHOT_EVERY_ENTRIES = 200;

  /** A timeout that outlasts the longest pause of a busy machine. */
  private static final long TIMEOUT_MILLIS = 20_000;

  @TempDir static Path folder;
  private static TestingGroup group;

  @BeforeAll
  static void startGroup() {
    group = TestingGroup.start(folder.resolve("shared"), SNAPSHOT_EVERY_ENTRIES, TIMEOUT_MILLIS);
  }

  @AfterAll
  static void stopGroup() {
    group.close();
  }

  @Test
  void shouldKeepEveryCommitWhenTheLeaderIsLostAndAllAreRestarted() throws Exception {
    try (RacingWriters writers = new RacingWriters(group, 16, 16)) {
      writers.awaitMore(100);

      // When the leader stops and restarts
      int leader = group.awaitLeader();
      group.stop(leader);
      writers.awaitMore(100);
      group.start(leader);

      // And all nodes are restarted
      writers.awaitMore(100);
      group.stopAll();
      group.startAll();
      writers.awaitMore(100);
      writers.finish();

      // Then
      writers.assertNothingLostOrDoubled();
    }
  }

  @Test
  void shouldReadOnEveryNodeWhatWasAcknowledgedOnAnother() {
    for (int round = 0; round < 30; round++) {
      // Given
      RaftNode writer = group.node(round % TestingGroup.NODES).orElseThrow();
      String value = "value " + round;
      write(writer, value);

      // Then
      for (int i = 0; i < TestingGroup.NODES; i++) {
        assertThat(read(group.node(i).orElseThrow(), "key")).isEqualTo(value);
      }
    }
  }

  @Test
  void shouldTransferLeadershipBeforeStopping() {
    int leader = group.awaitLeader();
    RaftNode node = group.node(leader).orElseThrow();
    write(node, "value");
    long term = node.status().term();

    // Retry the leadership transfer, because the first attempt can time out on a busy machine.
    TestingGroup.await(node::transferLeadership);

    assertThat(node.status().term()).isGreaterThan(term);
    assertThat(node.status().leaderId()).isNotEqualTo("n" + leader);
    write(node, "after");
    assertThat(read(node, "key")).isEqualTo("after");
  }

  @Test
  void shouldNeitherReadNorWriteWithoutAMajority() {
    try (TestingGroup small =
        TestingGroup.start(folder.resolve("small"), SNAPSHOT_EVERY_ENTRIES, 1_000)) {
      // Given a value that every node has read, more than once
      TestingGroup.retryUntilAvailable(
          () -> small.node(0).orElseThrow().write(put("key", "value")));
      for (int i = 0; i < 5 * TestingGroup.NODES; i++) {
        RaftNode reader = small.node(i % TestingGroup.NODES).orElseThrow();
        TestingGroup.retryUntilAvailable(() -> assertThat(read(reader, "key")).isEqualTo("value"));
      }

      // When
      int leader = small.awaitLeader();
      RaftNode node = small.node(leader).orElseThrow();
      small.stop((leader + 1) % TestingGroup.NODES);
      small.stop((leader + 2) % TestingGroup.NODES);

      // Then
      assertThatThrownBy(() -> read(node, "key"))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
      assertThatThrownBy(() -> node.write(put("key", "after")))
          .isInstanceOfSatisfying(
              WeirException.class,
              e ->
                  assertThat(e.code()).isIn(ErrorCode.COMMIT_STATE_UNKNOWN, ErrorCode.UNAVAILABLE));
    }
  }

  @Test
  void shouldRejectAWriteOnAnyNodeWhenTheDiskIsFull() {
    try (TestingGroup full = TestingGroup.startFull(folder.resolve("full"))) {
      full.awaitLeader();
      for (int i = 0; i < TestingGroup.NODES; i++) {
        RaftNode node = full.node(i).orElseThrow();
        assertThatThrownBy(() -> node.write(put("key", "value")))
            .isInstanceOfSatisfying(
                WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.DISK_FULL));
      }
    }
  }

  /**
   * Writes a value. REPLAYED also counts as success, because a node resends a write whose response
   * is late.
   */
  private static void write(RaftNode node, String value) {
    assertThat(node.write(put("key", value)).getStatus())
        .isIn(Outcome.Status.COMMITTED, Outcome.Status.REPLAYED);
  }

  private static Transaction put(String key, String value) {
    return Transaction.newBuilder()
        .setTenant("t")
        .setRequestId(UUID.randomUUID().toString())
        .addMutations(
            Mutation.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setPut(ByteString.copyFromUtf8(value)))
        .build();
  }

  private static String read(RaftNode node, String key) {
    Versioned<byte[]> found = node.read(view -> view.find(key.getBytes(StandardCharsets.UTF_8)));
    return found == null ? "" : new String(found.value(), StandardCharsets.UTF_8);
  }
}
