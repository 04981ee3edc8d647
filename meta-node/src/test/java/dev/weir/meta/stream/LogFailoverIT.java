package dev.weir.meta.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.AppendLogRequest;
import dev.weir.contracts.meta.v1.LogSegment;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.raft.TestingGroup;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.RelationRecord;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(600)
class LogFailoverIT {
  private static final LogTable TABLE =
      LogTable.newBuilder().setTenant("t").setUuid("u").addNamespace("n").setName("rows").build();

  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final AtomicInteger failed = new AtomicInteger();
  private final AtomicBoolean stopped = new AtomicBoolean();

  @Test
  void shouldStoreEveryAcknowledgedAppendOnceWhileLeadersAreKilled(@TempDir Path folder) {
    try (TestingGroup group = TestingGroup.start(folder, 10_000)) {
      // Given senders that repeat a failed append on the next member
      ConditionalWrite.of("t")
          .put(
              StateKeys.relation("t", List.of("n"), "rows"),
              RelationRecord.newBuilder().setUuid("u").build())
          .commit(group.node(group.awaitLeader()).orElseThrow());
      List<CompletableFuture<Void>> senders =
          IntStream.range(0, 3)
              .mapToObj(
                  sender ->
                      CompletableFuture.runAsync(
                          () -> send(group, sender), Executors.newVirtualThreadPerTaskExecutor()))
              .toList();

      // When
      FaultReport report = new FaultReport("the leader of meta stops");
      for (int kills = 0; kills < 3; kills++) {
        int before = acknowledged.size();
        TestingGroup.await(() -> acknowledged.size() > before + 20);
        int leader = group.awaitLeader();
        report.startRecovery();
        group.stop(leader);
        group.awaitLeader();
        // Each sender may still record one acknowledgment of the old leader.
        int byOldLeader = acknowledged.size() + senders.size();
        TestingGroup.await(() -> acknowledged.size() > byOldLeader);
        report.endRecovery();
        group.start(leader);
      }
      stopped.set(true);
      senders.forEach(CompletableFuture::join);

      // Then
      Map<Long, String> bySequence = new TreeMap<>();
      acknowledged.forEach((file, sequence) -> bySequence.put(sequence, file));
      RaftNode leader = group.node(group.awaitLeader()).orElseThrow();
      var stored = leader.read(view -> LogBackup.files(view, "t")).get("u");
      long lost = acknowledged.keySet().stream().filter(file -> !stored.contains(file)).count();
      report
          .failedRequests(failed.get(), failed.get() + acknowledged.size())
          .lostWrites(lost, acknowledged.size())
          .print();
      assertThat(stored)
          .hasSize(acknowledged.size())
          .containsExactlyElementsOf(bySequence.values());
    }
  }

  private void send(TestingGroup group, int sender) {
    for (int batch = 0; !stopped.get(); batch++) {
      AppendLogRequest request =
          AppendLogRequest.newBuilder()
              .setTable(TABLE)
              .setFile(sender + "-" + batch)
              .addBatches(
                  AppendLogRequest.Batch.newBuilder().setSegment(LogSegment.getDefaultInstance()))
              .setBacklogBytesMax(Long.MAX_VALUE)
              .setBacklogRecordsMax(Long.MAX_VALUE)
              .build();
      for (int member = sender; !acknowledged.containsKey(request.getFile()); member++) {
        group
            .node(member % 3)
            .flatMap(node -> append(node, request))
            .ifPresent(sequence -> acknowledged.put(request.getFile(), sequence));
      }
    }
  }

  private Optional<Long> append(RaftNode node, AppendLogRequest request) {
    try {
      return Optional.of(
          new LogAppender(node, Clock.systemUTC()).append(request).getResults(0).getSequence());
    } catch (WeirException e) {
      assertThat(e.code()).isIn(ErrorCode.UNAVAILABLE, ErrorCode.COMMIT_STATE_UNKNOWN);
      failed.incrementAndGet();
      return Optional.empty();
    }
  }
}
