package dev.weir.meta.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComputeNodeStoreIT {
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH.plusMillis(5));

  @TempDir Path folder;
  private final AtomicInteger writes = new AtomicInteger();
  private RaftNode raft;
  private ComputeNodeStore nodes;

  @BeforeEach
  void start() {
    raft = RaftNode.start(MetaConfig.single(folder, MetaConfig.Bootstrap.standard(null)));
    nodes = new ComputeNodeStore(counting(), new SettableClock());
  }

  @AfterEach
  void stop() {
    raft.close();
  }

  private MetaLog counting() {
    return new MetaLog() {
      @Override
      public Outcome write(Transaction transaction) {
        writes.incrementAndGet();
        return raft.write(transaction);
      }

      @Override
      public <T> T read(Function<StateView, T> query) {
        return raft.read(query);
      }
    };
  }

  private void renew(String cluster, String id, int ttlMillis) {
    renew(node(cluster, id).build(), ttlMillis);
  }

  private void renew(ComputeNode node, int ttlMillis) {
    nodes.renew(RenewNodeRequest.newBuilder().setNode(node).setTtlMillis(ttlMillis).build());
  }

  private static ComputeNode.Builder node(String cluster, String id) {
    return ComputeNode.newBuilder()
        .setId(id)
        .setCluster(cluster)
        .setHost("10.0.0.1")
        .setPort(7440)
        .setRunning(3)
        .setAccepting(true);
  }

  private List<String> ids(String cluster) {
    return nodes.list(cluster, "").stream().map(ComputeNode::getId).toList();
  }

  private void advanceClock(long millis) {
    now.updateAndGet(time -> time.plus(Duration.ofMillis(millis)));
  }

  @Test
  void shouldListAClustersNodesAsLastReported() {
    renew("a", "a-2", 10_000);
    renew("a", "a-1", 10_000);
    renew("ab", "other", 10_000);
    advanceClock(3_000);
    renew(node("a", "a-1").setRunning(0).setAccepting(false).build(), 10_000);

    assertThat(ids("a")).containsExactly("a-1", "a-2");
    assertThat(ids("ab")).containsExactly("other");
    assertThat(ids("none")).isEmpty();
    ComputeNode first = nodes.list("a", "").getFirst();
    assertThat(first.getAccepting()).isFalse();
    assertThat(first.getRunning()).isZero();
    assertThat(first.getHost()).isEqualTo("10.0.0.1");
    assertThat(first.getPort()).isEqualTo(7440);
    assertThat(first.getRenewedEpochMillis()).isEqualTo(3_005);
    assertThat(first.getExpiresEpochMillis()).isEqualTo(13_005);
  }

  private void drain(String cluster, String... ids) {
    nodes.drain(cluster, List.of(ids));
  }

  @Test
  void shouldMarkDrainingNodesRegardlessOfTheirRenewals() {
    renew("a", "a-1", 60_000);
    renew("a", "a-2", 60_000);
    renew("ab", "a-1", 60_000);
    advanceClock(100);

    drain("a", "a-2", "gone");

    assertThat(nodes.list("a", ""))
        .extracting(ComputeNode::getAccepting)
        .containsExactly(true, false);
    assertThat(nodes.list("a", "").getLast().getDrainingSinceEpochMillis()).isEqualTo(105);
    assertThat(nodes.list("ab", "").getFirst().getAccepting()).isTrue();

    // A renewal does not cancel the drain, and a node that is already draining keeps its start
    // time.
    advanceClock(100);
    renew("a", "a-2", 60_000);
    drain("a", "a-1", "a-2");
    assertThat(nodes.list("a", ""))
        .extracting(ComputeNode::getDrainingSinceEpochMillis)
        .containsExactly(205L, 105L);
    int before = writes.get();
    drain("a", "a-2", "a-1");
    assertThat(writes).hasValue(before);

    drain("a");
    assertThat(nodes.list("a", ""))
        .allMatch(node -> node.getAccepting() && node.getDrainingSinceEpochMillis() == 0);
  }

  @Test
  void shouldLimitTheNumberOfDrainingNodes() {
    String[] many = IntStream.range(0, 1_001).mapToObj(i -> "n" + i).toArray(String[]::new);

    assertThatThrownBy(() -> drain("a", many))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST));
  }

  @Test
  void shouldExpireALeaseWithoutAWrite() {
    renew("a", "a-1", 10_000);

    advanceClock(9_999);
    assertThat(ids("a")).containsExactly("a-1");
    advanceClock(1);

    assertThat(ids("a")).isEmpty();
    assertThat(writes).hasValue(1);
    renew("a", "a-1", 10_000);
    assertThat(ids("a")).containsExactly("a-1");
  }

  @Test
  void shouldWriteOneLogEntryPerRenewalIncludingTheSweep() {
    for (int i = 0; i < 20; i++) {
      renew("a", "old-" + i, 1_000);
    }
    advanceClock(1_000);

    renew("b", "new", 10_000);

    assertThat(writes).hasValue(21);
    // Turn the clock back, so that every lease that is still stored is listed again. This shows
    // which expired leases were deleted.
    advanceClock(-1_000);
    assertThat(ids("a")).isEmpty();
    assertThat(ids("b")).containsExactly("new");
  }

  @Test
  void shouldGiveANewNodeTheSlotOfADepartedNode() {
    renew("a", "a-1", 60_000);
    renew("a", "a-2", 60_000);
    renew("ab", "other", 60_000);
    assertThat(nodes.list("a", "")).extracting(ComputeNode::getSeat).containsExactly(1, 2);
    assertThat(nodes.list("ab", "")).extracting(ComputeNode::getSeat).containsExactly(1);

    advanceClock(59_000);
    renew("a", "a-2", 60_000);
    advanceClock(1_000);
    renew("a", "a-2", 60_000);
    renew("a", "a-3", 60_000);

    assertThat(nodes.list("a", "")).extracting(ComputeNode::getId).containsExactly("a-2", "a-3");
    assertThat(nodes.list("a", "")).extracting(ComputeNode::getSeat).containsExactly(2, 1);
  }

  @Test
  void shouldReleaseALeaseImmediately() {
    renew("a", "a-1", 10_000);
    renew("a", "a-1", 0);

    assertThat(ids("a")).isEmpty();
    renew("a", "never-there", 0);
  }

  @ParameterizedTest
  @CsvSource({
    "'', id, host, 1, 1000",
    "a, '', host, 1, 1000",
    "a, id, '', 1, 1000",
    "a, id, host, 0, 1000",
    "a, id, host, 65536, 1000",
    "a, id, host, 1, 60001"
  })
  void shouldRejectInvalidRegistrations(
      String cluster, String id, String host, int port, int ttlMillis) {
    ComputeNode node =
        node(cluster == null ? "" : cluster, id == null ? "" : id)
            .setHost(host == null ? "" : host)
            .setPort(port)
            .build();

    assertThatThrownBy(() -> renew(node, ttlMillis))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST));
  }

  private final class SettableClock extends Clock {
    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return now.get();
    }
  }
}
