package dev.weir.engine.write.file;

import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.util.ContentFileUtil;
import org.apache.iceberg.util.DeleteFileSet;
import org.jspecify.annotations.Nullable;

/**
 * A data file of a snapshot, with the delete files that apply to it there.
 *
 * @param deletes empty if no row is deleted
 */
public record LiveFile(DataFile file, List<DeleteFile> deletes) {
  public static LiveFile of(FileScanTask task) {
    return new LiveFile(task.file(), task.deletes());
  }

  public String location() {
    return file.location();
  }

  /** Returns whether both are the same data file with the same delete files. */
  public boolean hasSameRows(@Nullable LiveFile other) {
    return other != null
        && location().equals(other.location())
        && DeleteFileSet.of(deletes).equals(DeleteFileSet.of(other.deletes));
  }

  /** Returns the delete files that apply to no other data file. */
  public List<DeleteFile> ownDeletes() {
    return deletes.stream().filter(ContentFileUtil::isFileScoped).toList();
  }
}
