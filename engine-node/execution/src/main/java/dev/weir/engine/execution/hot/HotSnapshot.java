package dev.weir.engine.execution.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.Objects;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableProperties;

/**
 * Identifies the rows of a hot tier file.
 *
 * @param table the table's UUID
 * @param manifestList distinguishes the attempts of a commit, which share a snapshot ID
 * @param nameMapping determines the values of files without field IDs; empty if there is none
 */
public record HotSnapshot(
    String table,
    long id,
    long sequenceNumber,
    long timestampMillis,
    String manifestList,
    String nameMapping) {
  /** Returns the identity of the snapshot that is read, which must exist. */
  public static HotSnapshot of(ResolvedTable table) {
    Snapshot snapshot = table.snapshot();
    return new HotSnapshot(
        table.metadata().uuid(),
        snapshot.snapshotId(),
        snapshot.sequenceNumber(),
        snapshot.timestampMillis(),
        Objects.requireNonNullElse(snapshot.manifestListLocation(), ""),
        table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, ""));
  }

  /** Returns whether a table is read at its current snapshot. */
  public static boolean isCurrent(ResolvedTable table) {
    Snapshot current = table.metadata().currentSnapshot();
    return current != null && current.snapshotId() == table.snapshot().snapshotId();
  }

  /** Compares by commit order. Format version 1 has no sequence numbers. */
  public boolean isAfter(HotSnapshot other) {
    return sequenceNumber == other.sequenceNumber
        ? timestampMillis > other.timestampMillis
        : sequenceNumber > other.sequenceNumber;
  }
}
