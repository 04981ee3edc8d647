package dev.weir.engine.write.commit;

import dev.weir.engine.session.QueryContext;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.jspecify.annotations.Nullable;

/**
 * The ID shared by all executions of one background statement. It is stored in the summary of the
 * statement's snapshot, so the table itself shows whether an interrupted execution committed.
 *
 * @param value null for a statement that is never resubmitted
 */
public record WriteId(@Nullable String value) {
  static final String ID = "weir.write-id";
  public static final String ROWS = "weir.write-rows";

  public static WriteId of(QueryContext context) {
    return new WriteId(context.request().writeId());
  }

  /**
   * Records the ID and the row count in the snapshot that {@code update} creates.
   *
   * @param rows the row count that the statement returns
   */
  public void recordIn(SnapshotUpdate<?> update, long rows) {
    if (value != null) {
      update.set(ID, value);
    }
    update.set(ROWS, Long.toString(rows));
  }

  /** Returns whether a snapshot records a write ID. */
  public static boolean isIn(Snapshot snapshot) {
    return snapshot.summary() != null && snapshot.summary().containsKey(ID);
  }

  /** Returns the row count of the statement that created a snapshot; 0 for a compaction. */
  public static long rowsOf(Snapshot snapshot) {
    Map<String, String> summary = snapshot.summary();
    return summary == null ? 0 : Long.parseLong(summary.getOrDefault(ROWS, "0"));
  }

  /**
   * Returns the row count of the snapshot that carries this write ID, or empty if no earlier
   * execution of the statement has committed.
   */
  OptionalLong findRows(Iterable<Snapshot> snapshots) {
    if (value != null) {
      for (Snapshot snapshot : snapshots) {
        Map<String, String> summary = snapshot.summary();
        if (summary != null && value.equals(summary.get(ID))) {
          return OptionalLong.of(rowsOf(snapshot));
        }
      }
    }
    return OptionalLong.empty();
  }
}
