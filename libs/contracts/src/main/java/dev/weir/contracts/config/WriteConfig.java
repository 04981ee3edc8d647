package dev.weir.contracts.config;

import java.nio.file.Path;
import java.util.List;

/**
 * Settings for table writes on an engine node.
 *
 * @param stagingFolder directory for files that are being written, the same as {@link
 *     EngineConfig#stagingFolder}; with a local object store it is on the same disk as the store
 * @param spillFolder directory for sort data that does not fit in memory
 * @param importFolders directories that COPY may read from; uploads are always allowed
 * @param threads number of threads per write
 * @param memoryBytesMax memory limit per write, beyond which it spills to disk
 * @param spillBytesMax spill limit per write, beyond which it fails with OUT_OF_MEMORY
 * @param commitAttemptsMax maximum number of attempts of a statement that conflicts with concurrent
 *     commits
 * @param orphanAgeMillis minimum age before the files of an unfinished write are deleted; 0 if no
 *     other process could still commit them
 * @param rejectsMax maximum number of rejected rows per load, beyond which the load fails
 */
public record WriteConfig(
    Path stagingFolder,
    Path spillFolder,
    List<Path> importFolders,
    int threads,
    long memoryBytesMax,
    long spillBytesMax,
    int commitAttemptsMax,
    long orphanAgeMillis,
    int rejectsMax) {

  private static final long MIB = 1L << 20;

  /** Returns the default settings, with all working files under {@code folder}. */
  public static WriteConfig defaults(Path folder, int threads, long memoryBytesMax) {
    return new WriteConfig(
        folder.resolve("staging"),
        folder.resolve("spill").resolve("write"),
        List.of(),
        threads,
        memoryBytesMax,
        20_000 * MIB,
        100,
        600_000,
        100_000);
  }

  /** Returns a copy that lets administrators COPY from files in the given directories. */
  public WriteConfig withImportFolders(List<Path> folders) {
    return new WriteConfig(
        stagingFolder,
        spillFolder,
        List.copyOf(folders),
        threads,
        memoryBytesMax,
        spillBytesMax,
        commitAttemptsMax,
        orphanAgeMillis,
        rejectsMax);
  }

  /**
   * Returns a copy with another minimum age before the files of an unfinished write are deleted.
   * Use 0 if there is only one process, because no other process could still commit them.
   */
  public WriteConfig withOrphanAgeMillis(long millis) {
    return new WriteConfig(
        stagingFolder,
        spillFolder,
        importFolders,
        threads,
        memoryBytesMax,
        spillBytesMax,
        commitAttemptsMax,
        millis,
        rejectsMax);
  }
}
