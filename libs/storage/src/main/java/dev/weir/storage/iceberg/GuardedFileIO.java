package dev.weir.storage.iceberg;

import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.io.BulkDeletionFailureException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.SupportsBulkOperations;

/**
 * A FileIO for deleting the files of one table. It skips deletes of files outside the table's
 * location. Reads are unrestricted, because metadata anywhere may show that a file must be
 * retained. After one delete fails, all later deletes are skipped, so that the metadata that lists
 * the remaining files is preserved. Thread-safe.
 */
public final class GuardedFileIO implements SupportsBulkOperations {
  private static final long serialVersionUID = 1L;

  private final FileIO io;
  private final LocationGuard guard;
  private volatile boolean failed;

  GuardedFileIO(FileIO io, LocationGuard guard) {
    this.io = io;
    this.guard = guard;
  }

  public boolean hasFailed() {
    return failed;
  }

  @Override
  public InputFile newInputFile(String path) {
    return io.newInputFile(path);
  }

  @Override
  public InputFile newInputFile(String path, long length) {
    return io.newInputFile(path, length);
  }

  @Override
  public OutputFile newOutputFile(String path) {
    return io.newOutputFile(path);
  }

  @Override
  public void deleteFile(String path) {
    deleteFiles(List.of(path));
  }

  @Override
  public void deleteFiles(Iterable<String> paths) throws BulkDeletionFailureException {
    List<String> own = new ArrayList<>();
    for (String path : paths) {
      if (guard.contains(path)) {
        own.add(path);
      }
    }
    if (failed || own.isEmpty()) {
      return;
    }
    try {
      if (io instanceof SupportsBulkOperations bulk) {
        bulk.deleteFiles(own);
      } else {
        own.forEach(io::deleteFile);
      }
    } catch (RuntimeException failure) {
      failed = true;
      throw failure;
    }
  }
}
