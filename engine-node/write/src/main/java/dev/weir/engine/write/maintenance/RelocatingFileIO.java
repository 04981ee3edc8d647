package dev.weir.engine.write.maintenance;

import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;

/**
 * Read-only access to a table's files by their current or former locations. When a store is moved,
 * metadata files that are no longer in the metadata log are not rewritten and still contain the
 * former locations.
 */
final class RelocatingFileIO implements FileIO {
  private static final long serialVersionUID = 1L;

  private final FileIO io;
  private final String folder;
  private final String location;

  /**
   * @param folder the table's key prefix, ending in a slash
   */
  RelocatingFileIO(ObjectStore store, String folder) {
    this.io = new ObjectStoreFileIO(store);
    this.folder = "/" + folder;
    this.location = store.locationOf(folder.substring(0, folder.length() - 1)) + "/";
  }

  @Override
  public InputFile newInputFile(String path) {
    int at = path.startsWith(location) ? -1 : path.indexOf(folder);
    return io.newInputFile(at < 0 ? path : location + path.substring(at + folder.length()));
  }

  @Override
  public OutputFile newOutputFile(String path) {
    throw new UnsupportedOperationException("read-only");
  }

  @Override
  public void deleteFile(String path) {
    throw new UnsupportedOperationException("read-only");
  }
}
