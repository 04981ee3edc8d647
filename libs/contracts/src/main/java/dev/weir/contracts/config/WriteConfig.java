package dev.weir.contracts.config;

import java.nio.file.Path;
import java.util.List;

/**
 * Settings for table writes on an engine node. Their memory, spill and thread limits are those of
 * {@link EngineConfig.SqlEngine}.
 *
 * @param stagingFolder directory for files that are being written, the same as {@link
 *     EngineConfig#stagingFolder}; with a local object store it is on the same disk as the store
 * @param importFolders directories that COPY may read from; uploads are always allowed
 * @param commitAttemptsMax maximum number of attempts of a statement that conflicts with concurrent
 *     commits
 * @param orphanAgeMillis minimum age before the files of an unfinished write are deleted; 0 if no
 *     other process could still commit them
 * @param rejectsMax maximum number of rejected rows per load, beyond which the load fails
 */
public record WriteConfig(
    Path stagingFolder,
    List<Path> importFolders,
    int commitAttemptsMax,
    long orphanAgeMillis,
    int rejectsMax) {

  /** Returns the default settings, with all working files under {@code folder}. */
  public static WriteConfig defaults(Path folder) {
    return new WriteConfig(folder.resolve("staging"), List.of(), 100, 600_000, 100_000);
  }

  /** Returns a copy that lets administrators COPY from files in the given directories. */
  public WriteConfig withImportFolders(List<Path> folders) {
    return new WriteConfig(
        stagingFolder, List.copyOf(folders), commitAttemptsMax, orphanAgeMillis, rejectsMax);
  }

  /**
   * Returns a copy with another minimum age before the files of an unfinished write are deleted.
   * Use 0 if there is only one process, because no other process could still commit them.
   */
  public WriteConfig withOrphanAgeMillis(long millis) {
    return new WriteConfig(stagingFolder, importFolders, commitAttemptsMax, millis, rejectsMax);
  }
}
