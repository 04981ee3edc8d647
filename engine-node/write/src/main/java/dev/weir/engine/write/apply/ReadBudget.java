package dev.weir.engine.write.apply;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.util.Collection;
import org.apache.iceberg.ContentFile;

/**
 * Limits the stored files that applying a change set may read. Rows are limited as well as bytes,
 * because a sorted key column compresses to almost nothing.
 */
public record ReadBudget(long bytesMax, long rowsMax) {
  public static final ReadBudget UNLIMITED = new ReadBudget(Long.MAX_VALUE, Long.MAX_VALUE);

  /**
   * Checks the files before any is opened.
   *
   * @throws WeirException OUT_OF_MEMORY if they exceed the budget
   */
  void require(Collection<LiveFile> files, Collection<StreamStateFiles.Entry> stateFiles) {
    long bytes = stateFiles.stream().mapToLong(StreamStateFiles.Entry::bytes).sum();
    long rows = stateFiles.stream().mapToLong(StreamStateFiles.Entry::rows).sum();
    for (LiveFile live : files) {
      bytes += live.file().fileSizeInBytes();
      bytes += live.deletes().stream().mapToLong(ContentFile::fileSizeInBytes).sum();
      rows += live.file().recordCount();
    }
    if (bytes > bytesMax || rows > rowsMax) {
      throw new WeirException(
          ErrorCode.OUT_OF_MEMORY,
          "the streamed rows must be compared with " + rows + " rows in " + bytes + " bytes",
          "Apply them on a compute node.");
    }
  }
}
