package dev.weir.datadir.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * What a data folder had at one moment.
 *
 * @param format raised when a backup cannot be read by the version before
 * @param id when it was begun, in UTC; sorts by time
 * @param files all of them
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Backup(int format, String id, List<File> files) {
  static final int FORMAT = 1;

  /**
   * A file of the data folder.
   *
   * @param path in the data folder
   * @param key under which the backup's place has its bytes; files that did not change share it
   * @param size bytes
   * @param modifiedEpochMillis when it was written
   * @param sha256 of its bytes, hexadecimal
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record File(String path, String key, long size, long modifiedEpochMillis, String sha256) {}

  /** Bytes of all files. */
  public long bytes() {
    return files.stream().mapToLong(File::size).sum();
  }
}
