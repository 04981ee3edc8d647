package dev.weir.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.Mutation;
import dev.weir.meta.state.v1.Transaction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipChangerIT {
  private static final long SNAPSHOT_EVERY_ENTRIES = 1_000;
  private static final long TIMEOUT_MILLIS = 60_000;

  @TempDir Path folder;

  @Test
  void shouldGrowAndShrinkUnderWrites() throws Exception {
    changeMembersUnderWrites(16, 100, 20, 3, 2, 3);
  }

  @Test
  @Tag("long")
  void shouldGrowAndShrinkRepeatedlyUnderManyWrites() throws Exception {
    changeMembersUnderWrites(32, SNAPSHOT_EVERY_ENTRIES, 500, 3, 5, 3, 5);
  }

  @Test
  void shouldLetTheLastMemberLeadTheRemovalOfTheLeader() {
    try (TestingGroup group =
        TestingGroup.startOne(folder, 2, SNAPSHOT_EVERY_ENTRIES, TIMEOUT_MILLIS)) {
      long term = group.node(group.awaitLeader()).orElseThrow().status().term();
      grow(group, 2);
      int leader = group.awaitLeader();
      RaftNode departing = group.node(leader).orElseThrow();
      RaftNode survivor = group.node(1 - leader).orElseThrow();

      survivor.changeMembers(List.of(group.first(2).get(1 - leader)), TIMEOUT_MILLIS);

      // The departing member learns of a later term only if it votes before its removal.
      assertThat(survivor.status().peerIds()).hasSize(1);
      assertThat(departing.status().term()).isGreaterThan(term);
    }
  }

  @Test
  void shouldReportALeavingMemberUntilItsRemovalIsComplete() throws Exception {
    try (TestingGroup group = TestingGroup.startOne(folder, 2, SNAPSHOT_EVERY_ENTRIES, 3_000)) {
      // Given a joint configuration that is newer than the log, and that n1 never acknowledges
      TestingGroup.retryUntilAvailable(() -> read(group.node(0).orElseThrow()));
      group.stop(0);
      List<RaftPeerProto> both =
          RaftSettings.peers(group.first(2)).stream().map(RaftPeer::getRaftPeerProto).toList();
      LogEntryProto joint =
          LogEntryProto.newBuilder()
              .setTerm(1)
              .setIndex(1_000)
              .setConfigurationEntry(
                  RaftConfigurationProto.newBuilder()
                      .addAllOldPeers(both)
                      .addPeers(both.getFirst()))
              .build();
      Files.write(
          RaftSettings.storage(group.dataFolder(0)).resolve("current/raft-meta.conf"),
          joint.toByteArray());

      // When
      group.start(0);

      // Then
      assertThat(group.node(0).orElseThrow().status().peerIds())
          .containsExactlyInAnyOrder("n0", "n1");
    }
  }

  /**
   * Resizes the group while writers commit.
   *
   * @param between number of commits after each change
   * @param sizes the successive group sizes; the last is the largest
   */
  private void changeMembersUnderWrites(
      int writerCount, long snapshotEveryEntries, int between, int... sizes) throws Exception {
    int most = sizes[sizes.length - 1];
    try (TestingGroup group =
            TestingGroup.startOne(folder, most, snapshotEveryEntries, TIMEOUT_MILLIS);
        RacingWriters writers = new RacingWriters(group, writerCount, writerCount)) {
      // Given a single-member group whose log has already been purged
      writers.awaitMore(2 * (int) snapshotEveryEntries);

      // When members are added and removed
      for (int size : sizes) {
        changeSize(group, size);
        writers.awaitMore(between);
      }

      // And all nodes are restarted
      group.stopAll();
      group.startAll();
      writers.awaitMore(between);
      writers.finish();

      // Then no write is lost, and every node that has caught up knows all members
      writers.assertNothingLostOrDoubled();
      for (int i = 0; i < most; i++) {
        assertThat(group.node(i).orElseThrow().status().peerIds()).hasSize(most);
      }
    }
  }

  private static void changeSize(TestingGroup group, int size) {
    if (size > group.node(0).orElseThrow().status().peerIds().size()) {
      grow(group, size);
    } else {
      shrink(group, size);
    }
  }

  private static void grow(TestingGroup group, int size) {
    int before = group.node(0).orElseThrow().status().peerIds().size();
    IntStream.range(before, size).forEach(group::start);
    group.node(0).orElseThrow().changeMembers(group.first(size), TIMEOUT_MILLIS);
    // Followers learn of the change shortly after the leader.
    TestingGroup.await(
        () ->
            IntStream.range(0, size)
                .allMatch(i -> group.node(i).orElseThrow().status().peerIds().size() == size));
  }

  /**
   * Shrinks the group. The request is sent to a node that is being removed, to show that any node
   * accepts a membership change.
   */
  private static void shrink(TestingGroup group, int size) {
    int before = group.node(0).orElseThrow().status().peerIds().size();
    group.node(size).orElseThrow().changeMembers(group.first(before), TIMEOUT_MILLIS);
    group.node(0).orElseThrow().changeMembers(group.first(size), TIMEOUT_MILLIS);
    IntStream.range(size, before).forEach(group::stop);
  }

  @Test
  void shouldKeepASingleMemberGroupWorkingWhenNewMembersAreDown() {
    try (TestingGroup group = TestingGroup.startOne(folder, 3, SNAPSHOT_EVERY_ENTRIES, 3_000)) {
      // Given
      RaftNode node = group.node(0).orElseThrow();
      TestingGroup.retryUntilAvailable(() -> read(node));

      // When nodes that were never started are added
      assertThatThrownBy(() -> node.changeMembers(group.first(3), 2_000))
          .isInstanceOfSatisfying(
              WeirException.class,
              e -> {
                assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE);
                assertThat(e).hasMessageContaining("[n0] to [n0, n1, n2]");
              });

      // Then the group keeps working, and adds the nodes once they start
      TestingGroup.retryUntilAvailable(() -> read(node));
      assertThat(node.status().peerIds()).containsExactly("n0");
      assertThat(node.transferLeadership()).isFalse();
      group.start(1);
      group.start(2);
      node.changeMembers(group.first(3), TIMEOUT_MILLIS);
      assertThat(node.status().peerIds()).containsExactlyInAnyOrder("n0", "n1", "n2");
    }
  }

  @Test
  void shouldNotServeReadsFromARemovedNode() {
    try (TestingGroup group = TestingGroup.startOne(folder, 3, SNAPSHOT_EVERY_ENTRIES, 3_000)) {
      // Given
      grow(group, 3);
      RaftNode left = group.node(2).orElseThrow();
      TestingGroup.retryUntilAvailable(() -> read(left));

      // When the node has been removed and the others have continued writing
      RaftNode node = group.node(0).orElseThrow();
      node.changeMembers(group.first(2), TIMEOUT_MILLIS);
      for (int i = 0; i < 10; i++) {
        Transaction write = put("key " + i);
        TestingGroup.retryUntilAvailable(() -> node.write(write));
      }

      // Then
      assertReadTimesOut(left);
      assertThat(node.status().leaderId()).isNotEqualTo("n2");
    }
  }

  @Test
  void shouldAddANewNodeAtTheAddressOfALostMember() {
    try (TestingGroup group = TestingGroup.startOne(folder, 3, SNAPSHOT_EVERY_ENTRIES, 3_000)) {
      // Given a new node at the address of a lost member, to which the leader still sends that
      // member's heartbeats
      grow(group, 3);
      group.replace(2);
      RaftNode replacement = group.node(2).orElseThrow();
      assertReadTimesOut(replacement);

      // When the lost member is removed, and more than an election timeout passes
      RaftNode node = group.node(0).orElseThrow();
      node.changeMembers(group.first(2), TIMEOUT_MILLIS);
      assertReadTimesOut(replacement);

      // Then the new node can still join
      node.changeMembers(group.first(3), TIMEOUT_MILLIS);
      TestingGroup.retryUntilAvailable(() -> read(replacement));
      assertThat(replacement.status().peerIds()).containsExactlyInAnyOrder("n0", "n1", "n2-new");
    }
  }

  private static void assertReadTimesOut(RaftNode node) {
    assertThatThrownBy(() -> read(node))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  private static Transaction put(String key) {
    return Transaction.newBuilder()
        .setTenant("t")
        .setRequestId(UUID.randomUUID().toString())
        .addMutations(
            Mutation.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setPut(ByteString.copyFromUtf8("value")))
        .build();
  }

  private static void read(RaftNode node) {
    Versioned<byte[]> found = node.read(view -> view.find(new byte[] {1}));
    assertThat(found).isNull();
  }
}
