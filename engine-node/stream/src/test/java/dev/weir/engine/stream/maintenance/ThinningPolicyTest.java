package dev.weir.engine.stream.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.stream.maintenance.ThinningPolicy.Holds;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotParser;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

/** Tests which snapshots are retained, on metadata without files. */
class ThinningPolicyTest {
  private static final ThinningPolicy POLICY = new ThinningPolicy(MaintenanceConfig.DEFAULT);
  private static final Holds NONE = new Holds(Set.of(), new TreeSet<>());

  private final Instant start =
      Instant.now().minus(9, ChronoUnit.DAYS).truncatedTo(ChronoUnit.DAYS);

  private TableMetadata table =
      TableMetadata.newTableMetadata(
          new Schema(Types.NestedField.required(1, "id", Types.LongType.get())),
          PartitionSpec.unpartitioned(),
          "file:///t",
          Map.of());
  private Instant now = start;

  /** Commits snapshots whose IDs are their sequence numbers. */
  private void commit(int count, Duration interval, String summary) {
    commit(table.lastSequenceNumber(), count, interval, summary);
  }

  private void commit(long onto, int count, Duration interval, String summary) {
    TableMetadata.Builder next = TableMetadata.buildFrom(table);
    long parent = onto;
    for (long id = table.lastSequenceNumber() + 1; id <= table.lastSequenceNumber() + count; id++) {
      now = now.plus(interval);
      next.addSnapshot(
          SnapshotParser.fromJson(
              """
              {"snapshot-id":%d,"sequence-number":%d,%s"timestamp-ms":%d,"manifest-list":"list",
               "summary":{"operation":"append"%s}}"""
                  .formatted(
                      id,
                      id,
                      parent == 0 ? "" : "\"parent-snapshot-id\":" + parent + ",",
                      now.toEpochMilli(),
                      summary)));
      parent = id;
    }
    table = next.setBranchSnapshot(parent, SnapshotRef.MAIN_BRANCH).discardChanges().build();
  }

  private void tag(String name, long id) {
    table =
        TableMetadata.buildFrom(table)
            .setRef(name, SnapshotRef.tagBuilder(id).build())
            .discardChanges()
            .build();
  }

  private List<Long> thin(Holds holds) {
    List<Long> ids = POLICY.select(table, holds, now).stream().map(Snapshot::snapshotId).toList();
    table = TableMetadata.buildFrom(table).removeSnapshots(ids).discardChanges().build();
    return table.snapshots().stream().map(Snapshot::snapshotId).toList();
  }

  @Test
  void shouldRetainMinutesHoursAndDays() {
    commit(1, Duration.ofSeconds(20), "");
    tag(ThinnedHistory.TAG, 1);
    for (int hour = 0; hour < 3 * 24; hour++) {
      commit(180, Duration.ofSeconds(20), "");
      assertThat(thin(NONE)).hasSizeLessThan(100 + 60 + 24 + 7);
    }

    assertThat(table.snapshots())
        .map(
            snapshot ->
                Duration.between(start, Instant.ofEpochMilli(snapshot.timestampMillis() + 20_000)))
        .contains(Duration.ofDays(1), Duration.ofHours(49), Duration.ofHours(71).plusMinutes(7))
        .doesNotContain(Duration.ofHours(47), Duration.ofHours(70).plusMinutes(7));
    assertThat(ThinnedHistory.ancestors(table).reversed()).isEqualTo(table.snapshots());
  }

  @Test
  void shouldRetainSnapshotsThatAreInUse() {
    Duration second = Duration.ofSeconds(1);
    commit(9, second, "");
    commit(1, second, ",\"weir.write-id\":\"job\"");
    commit(40, second, "");
    commit(45, 130, second, "");
    tag("audit", 15);
    assertThat(thin(NONE)).hasSize(180);
    tag(ThinnedHistory.TAG, 2);

    List<Long> retained =
        thin(
            new Holds(Set.of(20L), new TreeSet<>(Set.of(start.plusMillis(32_500).toEpochMilli()))));

    assertThat(retained.stream().filter(id -> id < 60))
        .containsExactly(
            1L, 2L, 10L, 15L, 20L, 27L, 28L, 29L, 30L, 31L, 32L, 33L, 34L, 35L, 36L, 37L, 45L, 46L,
            47L, 48L, 49L, 50L, 51L, 59L);
    assertThat(retained.stream().filter(id -> id >= 60)).hasSize(121);
    assertThat(ThinnedHistory.ancestors(table))
        .map(Snapshot::snapshotId)
        .contains(1L, 45L, 51L)
        .doesNotContain(46L, 50L);
  }
}
