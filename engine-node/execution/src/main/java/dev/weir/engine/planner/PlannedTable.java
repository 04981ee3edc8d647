package dev.weir.engine.planner;

import dev.weir.storage.iceberg.LiveRows;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.expressions.Expression;

/**
 * The scan plan of one table.
 *
 * @param files the data files that may contain needed rows
 * @param predicate satisfied by every needed row
 * @param filesTotal number of data files in the snapshot
 * @param rowsTotal number of rows in the snapshot, without the rows that {@link LiveRows#atMost}
 *     knows to be deleted
 * @param bytesTotal total size of the snapshot's data files
 * @param deletes the delete files that apply to each data file, by location; omits data files
 *     without deletes
 */
public record PlannedTable(
    List<DataFile> files,
    Expression predicate,
    int filesTotal,
    long rowsTotal,
    long bytesTotal,
    Map<String, List<DeleteFile>> deletes) {

  /** Returns a plan that reads no files. */
  public static PlannedTable empty(Expression predicate) {
    return new PlannedTable(List.of(), predicate, 0, 0, 0, Map.of());
  }

  /** Returns the number of rows in {@link #files}, counted like {@link #rowsTotal}. */
  public long rows() {
    return files.stream().mapToLong(file -> LiveRows.atMost(file, deletesOf(file))).sum();
  }

  /** Returns the delete files that apply to a data file; empty if there are none. */
  public List<DeleteFile> deletesOf(DataFile file) {
    return deletes.getOrDefault(file.location(), List.of());
  }

  /**
   * Returns a cache key for the rows of a data file that are not deleted. The key changes whenever
   * the file's delete files change.
   */
  public String liveRowsKey(DataFile file) {
    return liveRowsKey(file, deletesOf(file));
  }

  /**
   * Returns a cache key for the rows of a data file that remain after the given delete files are
   * applied.
   */
  public static String liveRowsKey(DataFile file, List<DeleteFile> deletes) {
    return deletes.stream()
        .map(delete -> "\n" + delete.location() + "#" + delete.contentOffset())
        .sorted()
        .collect(Collectors.joining("", file.location(), ""));
  }
}
