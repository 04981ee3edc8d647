package dev.weir.datadir.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * The manifest of a point-in-time backup of a data directory.
 *
 * @param format the format version; incremented when older versions can no longer read a backup
 * @param id the start time in UTC; sorts chronologically
 * @param files all files in the backup
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Backup(int format, String id, List<File> files) {
  static final int FORMAT = 1;

  /**
   * A file in a backup.
   *
   * @param path the path relative to the data directory
   * @param key the object key in the backup location; shared between backups if the file is
   *     unchanged
   * @param size the size in bytes
   * @param modifiedEpochMillis the modification time
   * @param sha256 the hex-encoded hash of the content
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record File(String path, String key, long size, long modifiedEpochMillis, String sha256) {}

  /** Returns the total size of the files. */
  public long bytes() {
    return files.stream().mapToLong(File::size).sum();
  }
}
