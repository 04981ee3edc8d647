package dev.weir.engine.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.write.commit.TombstoneHistory;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.file.FileChanges;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.storage.iceberg.CommitBase;
import dev.weir.storage.iceberg.LoadHistory;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.util.JsonUtil;
import org.jspecify.annotations.Nullable;

/**
 * Combines the consecutive appends of a transaction into one snapshot. It removes the transaction's
 * snapshots from the first such append on, and commits their files again, without reading a row.
 * Stateless.
 */
final class ConsecutiveAppends {
  /** The prefixes of the properties that refer to sequence numbers, which combining changes. */
  private static final List<String> SEQUENCED =
      List.of(
          LoadHistory.PREFIX,
          TombstoneHistory.PROPERTY,
          ColumnTypeHistory.PREFIX,
          CommitBase.PROPERTY);

  /**
   * From version 3 on, the rows that a statement has updated store the IDs of their first commit.
   */
  private static final int ROW_LINEAGE_VERSION = 3;

  private ConsecutiveAppends() {}

  /**
   * Returns a version with the rows of {@code staged}, or {@code staged} itself if it has nothing
   * to combine.
   *
   * @param base null if the transaction has created the table
   */
  static TableMetadata combine(@Nullable TableMetadata base, TableMetadata staged, FileIO io) {
    List<List<Snapshot>> runs =
        toRuns(listLastWrites(base, staged)).stream().dropWhile(run -> run.size() == 1).toList();
    if (runs.isEmpty() || refersToSequence(base, staged)) {
      return staged;
    }
    ScratchOperations operations =
        new ScratchOperations(before(runs.getFirst().getFirst(), staged), io);
    Table table = new BaseTable(operations, staged.location(), report -> {});
    Table source = new BaseTable(new StaticTableOperations(staged, io), staged.location());
    for (List<Snapshot> run : runs) {
      SnapshotUpdate<?> update =
          FileChanges.of(run.stream().map(each -> readChanges(each, source)).toList())
              .toUpdate(table, false);
      new WriteId(null).recordIn(update, run.stream().mapToLong(WriteId::rowsOf).sum());
      update.commit();
    }
    return operations.current();
  }

  /** Lists the transaction's writes after its last other change of the table, oldest first. */
  private static List<Snapshot> listLastWrites(@Nullable TableMetadata base, TableMetadata staged) {
    Map<String, SnapshotRef> tags = new HashMap<>(staged.refs());
    tags.remove(SnapshotRef.MAIN_BRANCH);
    List<Snapshot> writes = new ArrayList<>();
    for (Snapshot snapshot : ThinnedHistory.ancestors(staged)) {
      if (snapshot.sequenceNumber() <= (base == null ? 0 : base.lastSequenceNumber())
          || snapshot.sequenceNumber() != staged.lastSequenceNumber() - writes.size()
          || !isRepeatable(snapshot, staged)
          || tags.values().stream().anyMatch(tag -> tag.snapshotId() == snapshot.snapshotId())) {
        break;
      }
      writes.add(snapshot);
    }
    return writes.reversed();
  }

  private static boolean isRepeatable(Snapshot snapshot, TableMetadata table) {
    return snapshot.summary().containsKey(WriteId.ROWS)
        && !WriteId.isIn(snapshot)
        && Objects.equals(snapshot.schemaId(), table.currentSchemaId())
        && (isAppend(snapshot) || table.formatVersion() < ROW_LINEAGE_VERSION);
  }

  private static boolean isAppend(Snapshot snapshot) {
    return DataOperations.APPEND.equals(snapshot.operation());
  }

  /** Groups consecutive appends. Any other write is a run of its own. */
  private static List<List<Snapshot>> toRuns(List<Snapshot> writes) {
    List<List<Snapshot>> runs = new ArrayList<>();
    for (Snapshot write : writes) {
      if (runs.isEmpty() || !isAppend(write) || !isAppend(runs.getLast().getLast())) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(write);
    }
    return runs;
  }

  private static boolean refersToSequence(@Nullable TableMetadata base, TableMetadata staged) {
    return staged.properties().entrySet().stream()
        .filter(property -> SEQUENCED.stream().anyMatch(property.getKey()::startsWith))
        .anyMatch(
            property ->
                base == null
                    || !property.getValue().equals(base.properties().get(property.getKey())));
  }

  /**
   * Removes a snapshot and its successors. Edits the JSON form, because Iceberg's builder would
   * also clear the earlier snapshot log, and leave a gap in the sequence numbers.
   */
  private static TableMetadata before(Snapshot first, TableMetadata table) {
    ObjectNode json = (ObjectNode) JsonUtil.parse(TableMetadataParser.toJson(table), node -> node);
    for (String list : List.of("snapshots", "snapshot-log")) {
      JsonNode entries = json.path(list);
      ArrayNode retained = json.putArray(list);
      for (JsonNode entry : entries) {
        Snapshot snapshot = table.snapshot(entry.path("snapshot-id").asLong());
        if (snapshot == null || snapshot.sequenceNumber() < first.sequenceNumber()) {
          retained.add(entry);
        }
      }
    }
    json.put("last-sequence-number", first.sequenceNumber() - 1);
    json.put("current-snapshot-id", first.parentId());
    ObjectNode references = (ObjectNode) json.path("refs");
    if (first.parentId() == null) {
      references.remove(SnapshotRef.MAIN_BRANCH);
    } else {
      ((ObjectNode) references.path(SnapshotRef.MAIN_BRANCH)).put("snapshot-id", first.parentId());
    }
    return TableMetadataParser.fromJson(json);
  }

  private static FileChanges readChanges(Snapshot snapshot, Table table) {
    SnapshotChanges changes = SnapshotChanges.builderFor(table).snapshot(snapshot).build();
    return new FileChanges(
        toList(changes.addedDataFiles()),
        toList(changes.addedDeleteFiles()),
        toList(changes.removedDataFiles()).stream()
            .map(file -> new LiveFile(file, List.of()))
            .toList(),
        toList(changes.removedDeleteFiles()));
  }

  private static <T> List<T> toList(Iterable<T> files) {
    return StreamSupport.stream(files.spliterator(), false).toList();
  }
}
