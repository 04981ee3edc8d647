package dev.weir.engine.write;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a write has done. Immutable.
 *
 * @param rows that were inserted, changed or deleted
 * @param files data files that were written
 * @param bytes of those files
 * @param rejectedRows that were put aside
 * @param rejectReport key of the report about them in the object store; null when there are none
 * @param notes what the sender of a file should know
 */
public record WriteResult(
    long rows,
    int files,
    long bytes,
    long rejectedRows,
    @Nullable String rejectReport,
    List<String> notes) {
  public static final WriteResult NOTHING = new WriteResult(0, 0, 0, 0, null, List.of());

  static WriteResult of(long rows, List<WrittenFile> files) {
    return new WriteResult(
        rows, files.size(), files.stream().mapToLong(WrittenFile::bytes).sum(), 0, null, List.of());
  }

  /** The same with what is to be told about the file. */
  public WriteResult with(long rejected, @Nullable String report, List<String> told) {
    return new WriteResult(rows, files, bytes, rejected, report, told);
  }
}
