package dev.weir.engine.planner;

import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.TableFolder;
import java.util.List;
import org.apache.iceberg.DataFile;

/**
 * The decoded entries of a manifest, cached in memory. Immutable.
 *
 * @param files the manifest's data files
 * @param commonPrefix the longest common prefix of the files' locations
 * @param plain whether no location contains a segment such as {@code ..}
 */
record DecodedManifest(List<DataFile> files, String commonPrefix, boolean plain) {

  static DecodedManifest of(List<DataFile> files) {
    String common = files.isEmpty() ? "" : files.getFirst().location();
    boolean plain = true;
    for (DataFile file : files) {
      String location = file.location();
      int same = 0;
      int most = Math.min(common.length(), location.length());
      while (same < most && common.charAt(same) == location.charAt(same)) {
        same++;
      }
      common = common.substring(0, same);
      plain &= TableFolder.isNormalized(location);
    }
    return new DecodedManifest(List.copyOf(files), common, plain);
  }

  /**
   * Verifies that all of the manifest's files are within the table's location. Checking their
   * common path prefix usually suffices; otherwise each file is checked.
   */
  void requireWithin(LocationGuard guard) {
    if (!plain || !guard.contains(commonPrefix)) {
      files.forEach(file -> guard.require(file.location()));
    }
  }
}
