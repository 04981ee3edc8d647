package dev.weir.storage.iceberg;

import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.util.ContentFileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Counts rows from metadata alone. Iceberg's record counts include the rows that delete files have
 * removed, so these are subtracted. A count is null if only reading the delete files can determine
 * it, as with the equality deletes of other engines. Stateless.
 */
public final class LiveRows {
  private LiveRows() {}

  /** Returns the number of rows in the table at a snapshot. */
  public static @Nullable Long total(Snapshot snapshot) {
    Map<String, String> summary = summaryOf(snapshot);
    boolean known =
        summary.containsKey(SnapshotSummary.TOTAL_RECORDS_PROP)
            && number(summary, SnapshotSummary.TOTAL_EQ_DELETES_PROP) == 0;
    return known ? totalAtMost(snapshot) : null;
  }

  /** Like {@link #total}, but ignores equality deletes. */
  public static long totalAtMost(Snapshot snapshot) {
    Map<String, String> summary = summaryOf(snapshot);
    return Math.max(
        0,
        number(summary, SnapshotSummary.TOTAL_RECORDS_PROP)
            - number(summary, SnapshotSummary.TOTAL_POS_DELETES_PROP));
  }

  /** Returns the number of rows that a snapshot deleted or rewrote. */
  public static @Nullable Long deleted(Snapshot snapshot) {
    Map<String, String> summary = summaryOf(snapshot);
    // A removed data file counts with all its rows, and a merged delete file with all its
    // positions, including those that earlier snapshots deleted.
    long rows =
        number(summary, SnapshotSummary.DELETED_RECORDS_PROP)
            + number(summary, SnapshotSummary.ADDED_POS_DELETES_PROP)
            - number(summary, SnapshotSummary.REMOVED_POS_DELETES_PROP);
    boolean known =
        number(summary, SnapshotSummary.ADDED_EQ_DELETES_PROP) == 0
            && number(summary, SnapshotSummary.REMOVED_EQ_DELETES_PROP) == 0
            && rows >= 0;
    return known ? rows : null;
  }

  /** Returns the number of rows of a data file that remain after its delete files are applied. */
  public static @Nullable Long of(DataFile file, List<DeleteFile> deletes) {
    return deletes.stream().allMatch(LiveRows::isCounted) ? atMost(file, deletes) : null;
  }

  /** Like {@link #of}, but ignores the delete files whose effect on the data file is unknown. */
  public static long atMost(DataFile file, List<DeleteFile> deletes) {
    long deleted =
        deletes.stream().filter(LiveRows::isCounted).mapToLong(DeleteFile::recordCount).sum();
    return Math.max(0, file.recordCount() - deleted);
  }

  private static boolean isCounted(DeleteFile delete) {
    return delete.content() == FileContent.POSITION_DELETES && ContentFileUtil.isFileScoped(delete);
  }

  private static Map<String, String> summaryOf(Snapshot snapshot) {
    return snapshot.summary() == null ? Map.of() : snapshot.summary();
  }

  private static long number(Map<String, String> summary, String name) {
    return Long.parseLong(summary.getOrDefault(name, "0"));
  }
}
