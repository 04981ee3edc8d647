package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.storage.iceberg.SnapshotTags;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.time.Instant;
import java.util.Objects;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.jspecify.annotations.Nullable;

/** Resolves a {@link Pin} to a snapshot of a table. Stateless. */
final class SnapshotResolver {
  private SnapshotResolver() {}

  static ResolvedTable choose(RelationName name, Policy policy, TableMetadata table, Pin pin) {
    if (pin.equals(Pin.NOW) || selectsEmptyPresent(table, pin)) {
      return new ResolvedTable(
          name, policy, Pin.NOW, table, table.schema(), table.currentSnapshot());
    }
    Snapshot snapshot = snapshot(name, table, pin);
    Integer schemaId = snapshot.schemaId();
    Schema schema = schemaId == null ? null : table.schemasById().get(schemaId);
    return new ResolvedTable(
        name, policy, pin, table, schema == null ? table.schema() : schema, snapshot);
  }

  /** A table has no snapshot until its first write. */
  private static boolean selectsEmptyPresent(TableMetadata table, Pin pin) {
    return table.currentSnapshot() == null
        && pin.epochMillis() != null
        && pin.epochMillis() >= table.lastUpdatedMillis();
  }

  static Snapshot snapshot(RelationName name, TableMetadata table, Pin pin) {
    Long id = pin.snapshotId();
    if (pin.ref() != null) {
      id = snapshotNamed(name, table, pin.ref());
    } else if (pin.epochMillis() != null) {
      id = snapshotAt(name, table, pin.epochMillis());
    }
    Snapshot snapshot = id == null ? null : table.snapshot(id);
    if (snapshot == null) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          pin.snapshotId() != null
              ? "table " + name + " has no snapshot " + pin.snapshotId()
              : "table " + name + " had no snapshot at " + Instant.ofEpochMilli(pin.epochMillis()),
          earliest(table));
    }
    return snapshot;
  }

  /**
   * Resolves the time of a whole request. Reports and downloads pass the present time, and need the
   * present columns, although a change of columns adds no snapshot.
   */
  static ResolvedTable chooseAsOf(
      RelationName name, Policy policy, TableMetadata table, Pin pin, boolean unattended) {
    long time = Objects.requireNonNull(pin.epochMillis());
    ResolvedTable chosen = choose(name, policy, table, pin);
    boolean present =
        unattended
            || time >= table.lastUpdatedMillis()
            || table.ref(SnapshotTags.ofReport(time)) != null;
    if (!present || chosen.schema().schemaId() == table.currentSchemaId()) {
      return chosen;
    }
    return Objects.equals(chosen.snapshot(), table.currentSnapshot())
        ? choose(name, policy, table, Pin.NOW)
        : choose(name, SnapshotPolicy.hidingDropped(policy), table, pin);
  }

  private static long snapshotNamed(RelationName name, TableMetadata table, String ref) {
    SnapshotRef found = table.ref(ref);
    if (found == null) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "table " + name + " has no tag or branch " + ref,
          "SHOW TAGS FROM and SHOW BRANCHES FROM list them. Their names are case-sensitive.");
    }
    return found.snapshotId();
  }

  private static @Nullable Long snapshotAt(
      RelationName name, TableMetadata table, long epochMillis) {
    Long found = null;
    for (HistoryEntry entry : table.snapshotLog()) {
      if (entry.timestampMillis() <= epochMillis) {
        found = entry.snapshotId();
      }
    }
    if (found != null) {
      return found;
    }
    // A report's tag records the snapshot of its time, which the snapshot log may have forgotten.
    SnapshotRef report = table.ref(SnapshotTags.ofReport(epochMillis));
    if (report != null) {
      return report.snapshotId();
    }
    return ThinnedHistory.start(table).isPresent()
        ? thinnedSnapshotAt(name, table, epochMillis)
        : null;
  }

  /**
   * Finds a snapshot before the snapshot log, which Iceberg cuts off at the last gap. Returns null
   * if the time precedes all snapshots.
   *
   * @throws WeirException VALUE_ERROR if the snapshot of that time may have been removed
   */
  private static @Nullable Long thinnedSnapshotAt(
      RelationName name, TableMetadata table, long epochMillis) {
    Snapshot next = null;
    for (Snapshot snapshot : ThinnedHistory.bySequence(table).descendingMap().values()) {
      if (snapshot.timestampMillis() <= epochMillis) {
        if (next == null
            || snapshot.timestampMillis() == epochMillis
            || (Objects.equals(next.parentId(), snapshot.snapshotId())
                && next.sequenceNumber() == snapshot.sequenceNumber() + 1)) {
          return snapshot.snapshotId();
        }
        throw new WeirException(
            ErrorCode.VALUE_ERROR,
            "the history of table "
                + name
                + " is thinned and has no snapshot for "
                + Instant.ofEpochMilli(epochMillis),
            "Use the nearest retained snapshots: "
                + describe(snapshot)
                + " or "
                + describe(next)
                + ".");
      }
      next = snapshot;
    }
    return null;
  }

  private static String describe(Snapshot snapshot) {
    return "version "
        + snapshot.snapshotId()
        + " of "
        + Instant.ofEpochMilli(snapshot.timestampMillis());
  }

  private static String earliest(TableMetadata table) {
    if (ThinnedHistory.start(table).isPresent()) {
      return "The table's history is thinned. Run SHOW SNAPSHOTS to list the retained snapshots.";
    }
    return table.snapshotLog().isEmpty()
        ? "The table has no snapshots yet."
        : "The table's earliest snapshot is "
            + table.snapshotLog().getFirst().snapshotId()
            + ", from "
            + Instant.ofEpochMilli(table.snapshotLog().getFirst().timestampMillis())
            + ".";
  }
}
