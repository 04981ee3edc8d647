package dev.weir.engine.write.file;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a write. Immutable.
 *
 * @param rows the number of rows inserted, updated or deleted
 * @param files the number of data files written
 * @param bytes the total size of those files
 * @param rejectedRows the number of input rows that were rejected
 * @param rejectReport the object key of the rejected rows report; null if there is none
 * @param notes warnings about the input files
 */
public record WriteResult(
    long rows,
    int files,
    long bytes,
    long rejectedRows,
    @Nullable String rejectReport,
    List<String> notes) {
  public static final WriteResult EMPTY = new WriteResult(0, 0, 0, 0, null, List.of());

  public static WriteResult of(long rows, List<WrittenFile> files) {
    return new WriteResult(
        rows, files.size(), files.stream().mapToLong(WrittenFile::bytes).sum(), 0, null, List.of());
  }

  /** Returns this result with the given rejected rows and warnings. */
  public WriteResult with(long rejected, @Nullable String report, List<String> warnings) {
    return new WriteResult(rows, files, bytes, rejected, report, warnings);
  }
}
