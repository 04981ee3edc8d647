package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.command.BackgroundTransactions;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.apply.StaleOffsetsException;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.SegmentBuilder;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.segment.SegmentSchema;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.iceberg.ReplicaRule;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests change sets on their way through a gateway, a compute node and the REST catalog. */
@Timeout(300)
class ClusterApplyIT {
  private static final String OFFSET = "weir.stream.test.offset";
  private static final AppliedChanges.Rejection REJECTION =
      new AppliedChanges.Rejection(0, 1, "line 2", "VALUE_ERROR: malformed");

  @TempDir Path root;
  private final CollectorRegistry node = new CollectorRegistry();
  private TestingRestWarehouse warehouse;

  /** How often a set repeats its upsert. The default makes it too large for the gateway. */
  private int repeats = 1_000;

  private TestingRestWarehouse.Gateway gateway;

  @BeforeEach
  void start() throws Exception {
    warehouse =
        new TestingRestWarehouse(
            root,
            StorageConfig.folder(root.resolve("objects").toString()),
            Map.of("rest.client.max-retries", "1"));
    gateway = warehouse.startCluster(node);
    gateway.rows("CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER)");
    gateway.rows("INSERT INTO t VALUES (1, 0), (2, 0)");
  }

  @AfterEach
  void stop() throws Exception {
    warehouse.close();
  }

  /** Returns the set that advances the offset by one, without rows. */
  private ChangeSet offset(int from, SegmentRef... segments) {
    return new ChangeSet(
        TableIdentifier.of("default", "t"),
        warehouse.table("t").uuid(),
        null,
        List.of(segments),
        Map.of(OFFSET, from == 0 ? Optional.empty() : Optional.of(Integer.toString(from))),
        Map.of(OFFSET, Optional.of(Integer.toString(from + 1))));
  }

  /** Returns the set that advances the offset, writes it to the first row, and rejects a row. */
  private ChangeSet rows(int from) {
    Table table = warehouse.table("t");
    try (SegmentBuilder builder = new SegmentBuilder(SegmentSchema.of(table), "test")) {
      upsert(builder, 1, from + 1);
      builder.reject(ErrorCode.VALUE_ERROR, "malformed", "line 2", "{");
      IntStream.range(0, repeats).forEach(number -> upsert(builder, 1, from + 1));
      return offset(
          from, new SegmentStore(warehouse.store()).put(table.location(), builder.build()));
    }
  }

  private static void upsert(SegmentBuilder builder, int id, int n) {
    boolean unused =
        builder.add(builder.newRow(Operation.UPSERT).set("id", id).set("n", n), () -> "", () -> "");
  }

  private void assertApplied(AppliedChanges applied) {
    assertThat(applied).isEqualTo(new AppliedChanges(1, 1, List.of(1L), List.of(REJECTION)));
  }

  private void assertStale(ChangeSet changes) {
    assertThatThrownBy(() -> gateway.applier().apply(changes))
        .isInstanceOf(StaleOffsetsException.class);
  }

  /** Lets another gateway commit after the next commit was prepared and before it arrives. */
  private void overtakeWith(TestingRestWarehouse.Gateway other, ChangeSet changes) {
    warehouse.onNextCommit(
        catalog -> {
          other.applier().apply(changes);
          return catalog.get();
        });
  }

  private void loseNextResponse(boolean committed) {
    warehouse.onNextCommit(
        catalog -> {
          if (committed) {
            assertThat(catalog.get().status()).isEqualTo(200);
          }
          // Iceberg's client sends the request once more.
          warehouse.onNextCommit(
              retry -> {
                throw new IllegalStateException("closes the connection");
              });
          return IcebergRestRouter.failure(502, "BadGateway", "no response");
        });
  }

  /** Stages {@link #rows} with the marks that a Stream sets in a replica. */
  private void stage(BackgroundTransactions.Open transaction, int from)
      throws InterruptedException {
    ChangeSet plain = rows(from);
    Map<String, Optional<String>> updates = new HashMap<>(plain.updates());
    updates.put(ReplicaRule.STREAM, Optional.of("test"));
    updates.put(ReplicaRule.COMMIT, Optional.of(UUID.randomUUID().toString()));
    assertApplied(
        gateway
            .applier()
            .apply(
                new ChangeSet(
                        plain.table(),
                        plain.tableUuid(),
                        null,
                        plain.segments(),
                        plain.expected(),
                        updates)
                    .stagedBy(transaction.caller())));
  }

  @Test
  void shouldCommitNothingOfAStrictSetWithARejectedRow() throws Exception {
    assertThatThrownBy(() -> gateway.applier().apply(rows(0).withStrict(true)))
        .hasMessageContaining("rejects a record");

    assertApplied(gateway.applier().apply(rows(0)));
  }

  @Test
  void shouldCommitStagedSetsTogetherAfterACompactionButNotAfterARival() throws Exception {
    BackgroundTransactions transactions = gateway.transactions();
    gateway.rows("INSERT INTO t VALUES (3, 0)");
    try (var transaction = transactions.begin(TestingQueryRunner.ADMIN)) {
      stage(transaction, 0);
      stage(transaction, 1);
      gateway.run(
          QueryRequest.of(
              transaction.caller(),
              "DELETE FROM t WHERE id = 3",
              new Origin(Origin.Kind.SYSTEM, "stream/test", null)));
      gateway.rows("OPTIMIZE TABLE t");
      assertThat(warehouse.table("t").currentSnapshot().operation()).isEqualTo("replace");
      assertThat(gateway.rows("FROM t ORDER BY id")).isEqualTo("[[1,0],[2,0],[3,0]]");
      transaction.commit();
    }
    assertThat(gateway.rows("FROM t ORDER BY id")).isEqualTo("[[1,2],[2,0]]");

    try (var slow = transactions.begin(TestingQueryRunner.ADMIN);
        var rival = transactions.begin(TestingQueryRunner.ADMIN)) {
      stage(slow, 2);
      stage(rival, 2);
      rival.commit();
      assertThatThrownBy(slow::commit).hasMessageContaining("another writer changed the replica");
    }
    assertThat(warehouse.table("t").properties()).containsEntry(OFFSET, "3");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldCommitEachOffsetOnceDespiteOtherAppliersAndLostResponses(boolean trickle)
      throws Exception {
    repeats = trickle ? 0 : repeats;
    assertApplied(gateway.applier().apply(rows(0)));
    assertThat(node.getSampleValue("weir_writes_total")).isEqualTo(trickle ? 0 : 1);

    // A commit that adds no snapshot must conflict with others, in both directions.
    TestingRestWarehouse.Gateway other = warehouse.startGateway();
    overtakeWith(other, offset(1));
    assertStale(rows(1));
    overtakeWith(other, rows(2));
    assertStale(offset(2));

    loseNextResponse(true);
    assertApplied(gateway.applier().apply(rows(3)));
    loseNextResponse(false);
    gateway.applier().apply(offset(4));
    loseNextResponse(true);
    assertStale(offset(5));

    assertThat(gateway.rows("SELECT * FROM t ORDER BY id")).isEqualTo("[[1,4],[2,0]]");
    assertThat(warehouse.table("t").properties())
        .containsEntry(OFFSET, "6")
        .containsEntry("weir.stream.rejected-rows", "3");
    assertThat(gateway.rows("SHOW REJECTED ROWS FROM t LIMIT 1")).startsWith("[[3,");
  }

  @Test
  @Tag("long")
  void shouldWaitForANodeToApplyRows() throws Exception {
    // Given a suspended cluster
    warehouse.node().close();
    gateway.applier().apply(offset(0));
    ChangeSet changes = rows(1);
    FutureTask<AppliedChanges> held = new FutureTask<>(() -> gateway.applier().apply(changes));
    Thread.ofVirtual().start(held);
    TestingCluster.await(() -> gateway.sql().inspector().demand().getFirst().held() == 1);

    // When a node joins
    try (ComputeNode resumed = startNode("resumed")) {
      assertApplied(held.get());
    }
  }

  @Test
  @Tag("long")
  void shouldReturnTheResultWhenTheNodeIsLostDuringTheCommit() throws Exception {
    warehouse.node().close();
    ComputeNode lost = startNode("lost");
    Thread closing = Thread.ofVirtual().unstarted(lost::close);
    warehouse.onNextCommit(
        catalog -> {
          closing.start();
          closing.join();
          return catalog.get();
        });

    assertApplied(gateway.applier().apply(rows(0)));

    assertThat(warehouse.table("t").properties()).containsEntry(OFFSET, "1");
  }

  /** Starts a node that does not wait for its tasks when it is closed. */
  private ComputeNode startNode(String id) {
    return ComputeNode.start(
        TestingCluster.config(root.resolve(id)),
        new ComputeConfig(
            id,
            "127.0.0.1",
            "127.0.0.1",
            0,
            200,
            10_000,
            0,
            FileCacheStrategy.LOAD_ON_DEMAND,
            null),
        new ComputeNode.Dependencies(
            warehouse.store(),
            new ObjectStoreFileIO(warehouse.store()),
            warehouse.meta(),
            TestingRestWarehouse.TOKEN,
            new CollectorRegistry()));
  }
}
