package dev.weir.contracts.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Settings of an engine node, including all of its limits.
 *
 * @param cluster name of the ComputeCluster that the node belongs to
 * @param stagingFolder directory for files that are being written; Weir's internal SQL sessions may
 *     read and write it
 * @param spillFolder directory for query data that does not fit in memory; wiped at startup
 * @param resultFolder directory for results that do not fit in memory; wiped at startup
 * @param cacheFolder directory for data files cached from a remote object store, and for the hot
 *     tier and rollups
 * @param secretsFolder directory with the credentials of external databases, in the layout of
 *     {@link SecretFolder}
 * @param sqlEngine resource limits of the SQL engine
 * @param admission concurrency, queue and time limits
 * @param statement limits per statement
 * @param result limits on stored results
 * @param caches cache sizes
 */
public record EngineConfig(
    String cluster,
    Path stagingFolder,
    Path spillFolder,
    Path resultFolder,
    Path cacheFolder,
    Path secretsFolder,
    SqlEngine sqlEngine,
    Admission admission,
    Statement statement,
    Result result,
    Caches caches) {

  /**
   * Resource limits of the SQL engine, shared by all queries.
   *
   * @param threads number of worker threads
   * @param memoryBytesMax memory limit, beyond which queries spill to disk
   * @param spillBytesMax size limit of the spill directory, beyond which a query fails with
   *     OUT_OF_MEMORY
   */
  public record SqlEngine(int threads, long memoryBytesMax, long spillBytesMax) {}

  /**
   * Limits of admission control.
   *
   * @param runningMax maximum number of concurrent queries
   * @param queuedMax maximum number of queued queries; further queries fail with QUEUE_FULL
   * @param timeoutMillisMax query timeout, measured from submission; a request may specify a
   *     shorter one
   */
  public record Admission(int runningMax, int queuedMax, long timeoutMillisMax) {
    /**
     * Default statement timeout. It is also the default of a ComputeCluster's {@code
     * spec.limits.statementTimeout}.
     */
    public static final long TIMEOUT_MILLIS_DEFAULT = 600_000;
  }

  /**
   * Limits per statement.
   *
   * @param bytesMax maximum size of the SQL text in UTF-8; checked before parsing
   * @param columnsMax maximum number of result columns
   * @param tablesMax maximum number of tables read, including those read through views
   * @param viewDepthMax maximum nesting depth of views
   */
  public record Statement(int bytesMax, int columnsMax, int tablesMax, int viewDepthMax) {}

  /**
   * Limits on stored results.
   *
   * @param rowsMax maximum number of rows per result; 0 to limit only the size
   * @param bytesMax maximum size per result, beyond which the query fails with RESULT_TOO_LARGE
   * @param memoryBytesMax maximum size of a result held in memory; larger results are written to
   *     the result directory
   * @param diskBytesMax maximum total size of stored results, beyond which the oldest expire
   * @param keepMillis how long a result can be fetched after the query finished
   * @param retainedMax maximum number of finished queries whose status and result are retained
   */
  public record Result(
      long rowsMax,
      long bytesMax,
      long memoryBytesMax,
      long diskBytesMax,
      long keepMillis,
      int retainedMax) {}

  /**
   * Cache sizes.
   *
   * @param resultBytesMax total size of the result cache
   * @param resultEntryBytesMax size of the largest result that is cached
   * @param sharedResultBytesMax total size of the shared cache that a node opens in the object
   *     store if it is given none
   * @param statementBytesMax total size of the syntax trees of cached statements
   * @param metadataBytesMax total JSON size of cached Iceberg metadata files
   * @param manifestFilesMax number of cached Iceberg manifest entries, one per data file
   * @param footersMax number of cached Parquet footers, one per data file
   * @param viewSetsMax number of in-memory databases, each holding the views of one statement, that
   *     the SQL engine retains for repeated statements
   * @param fileBytesMax total size of data files in the disk cache; with a remote object store,
   *     also the most that one statement can read
   * @param fileFetchesMax maximum number of concurrent requests to a remote object store
   * @param hotBytesMax total size of the hot tier, which holds frequently read columns in the SQL
   *     engine's native format; 0 disables it
   * @param rollupBytesMax total size of the rollups, which hold partial aggregates; 0 disables them
   * @param rollupRowsMin rows of the smallest table that gets rollups; 0, for tests, builds a
   *     rollup during the first query that can use it
   * @param diskFreeShare fraction of the cache disk that cached data files and the hot tier leave
   *     free; 0 reserves no space
   */
  public record Caches(
      long resultBytesMax,
      long resultEntryBytesMax,
      long sharedResultBytesMax,
      long statementBytesMax,
      long metadataBytesMax,
      int manifestFilesMax,
      int footersMax,
      int viewSetsMax,
      long fileBytesMax,
      int fileFetchesMax,
      long hotBytesMax,
      long rollupBytesMax,
      long rollupRowsMin,
      double diskFreeShare) {

    /**
     * Fraction of a node's disk cache that is used for the hot tier, which holds frequently read
     * columns in the SQL engine's native format.
     */
    private static final double HOT_SHARE = 0.35;

    private static final double ROLLUP_SHARE = 0.05;

    /** Fraction of the disk to leave free. Kubernetes evicts pods when less than 15% is free. */
    private static final double FREE_SHARE = 0.2;

    /**
     * Returns a copy that divides a disk budget of {@code bytes} between cached data files, the hot
     * tier and rollups. The copy also keeps part of the disk free for other processes.
     */
    public Caches withDiskBytesMax(long bytes) {
      long hot = (long) (HOT_SHARE * bytes);
      long rollups = (long) (ROLLUP_SHARE * bytes);
      return withDisk(bytes - hot - rollups, hot, rollups, rollupRowsMin, FREE_SHARE);
    }

    public Caches withDiskFreeShare(double share) {
      return withDisk(fileBytesMax, hotBytesMax, rollupBytesMax, rollupRowsMin, share);
    }

    public Caches withFileBytesMax(long bytes) {
      return withDisk(bytes, hotBytesMax, rollupBytesMax, rollupRowsMin, diskFreeShare);
    }

    public Caches withHotBytesMax(long bytes) {
      return withDisk(fileBytesMax, bytes, rollupBytesMax, rollupRowsMin, diskFreeShare);
    }

    public Caches withRollupBytesMax(long bytes) {
      return withDisk(fileBytesMax, hotBytesMax, bytes, rollupRowsMin, diskFreeShare);
    }

    public Caches withRollupRowsMin(long rows) {
      return withDisk(fileBytesMax, hotBytesMax, rollupBytesMax, rows, diskFreeShare);
    }

    private Caches withDisk(
        long fileBytes, long hotBytes, long rollupBytes, long rollupRows, double share) {
      return new Caches(
          resultBytesMax,
          resultEntryBytesMax,
          sharedResultBytesMax,
          statementBytesMax,
          metadataBytesMax,
          manifestFilesMax,
          footersMax,
          viewSetsMax,
          fileBytes,
          fileFetchesMax,
          hotBytes,
          rollupBytes,
          rollupRows,
          share);
    }
  }

  private static final long MIB = 1L << 20;

  /** Returns the directory of the hot tier, the cache of frequently read columns. */
  public Path hotFolder() {
    return cacheFolder.resolve("hot");
  }

  /** Returns the directory of the rollups, the cache of partial aggregates. */
  public Path rollupFolder() {
    return cacheFolder.resolve("rollups");
  }

  /** Returns the directory that records which rows of data files are deleted. */
  public Path deletesFolder() {
    return cacheFolder.resolve("deleted");
  }

  /**
   * Returns the in-memory directory that holds data files while the cache directory is not
   * writable. Usable only on systems that have {@code /dev/shm}.
   */
  public Path fallbackFolder() {
    String name = UUID.nameUUIDFromBytes(cacheFolder.toString().getBytes(UTF_8)).toString();
    return Path.of("/dev/shm", "weir-" + name);
  }

  /** Returns the default settings for a node with the given thread count and memory limit. */
  public static EngineConfig defaults(Path folder, int threads, long memoryBytesMax) {
    return new EngineConfig(
        "default",
        folder.resolve("staging"),
        folder.resolve("spill"),
        folder.resolve("results"),
        folder.resolve("files"),
        folder.resolveSibling("secrets"),
        new SqlEngine(threads, memoryBytesMax, 20_000 * MIB),
        new Admission(Math.max(4, threads), 1_000, Admission.TIMEOUT_MILLIS_DEFAULT),
        new Statement((int) MIB, 5_000, 200, 16),
        new Result(0, 4_000 * MIB, 16 * MIB, 20_000 * MIB, 3_600_000, 1_000),
        new Caches(
            50_000_000,
            8 * MIB,
            CacheConfig.Backend.OBJECT_STORE.bytesMaxDefault(),
            64 * MIB,
            64 * MIB,
            200_000,
            20_000,
            64,
            20_000 * MIB,
            8,
            8_000 * MIB,
            2_000 * MIB,
            500_000,
            0));
  }

  public EngineConfig withCluster(String name) {
    return with(copy -> copy.cluster = name);
  }

  /** Returns the directory of supplied JDBC drivers, next to the one given to {@link #defaults}. */
  public Path driversFolder() {
    return stagingFolder.getParent().resolveSibling("drivers");
  }

  /**
   * Returns a copy that reads secrets from another directory.
   *
   * @param folder the directory; null or blank to keep the current one
   */
  public EngineConfig withSecretsFolder(@Nullable String folder) {
    return folder == null || folder.isBlank()
        ? this
        : with(copy -> copy.secretsFolder = Path.of(folder.strip()).toAbsolutePath());
  }

  public EngineConfig withAdmission(Admission limits) {
    return with(copy -> copy.admission = limits);
  }

  /**
   * Returns a copy with another statement timeout.
   *
   * @param text a duration such as {@code 90s}, {@code 30m} or {@code 1h30m}; null or blank to keep
   *     the current timeout
   * @throws WeirException INVALID_CONFIGURATION if the text is not a positive duration
   */
  public EngineConfig withStatementTimeout(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return this;
    }
    Duration timeout;
    try {
      timeout = Duration.parse("PT" + text.strip().toUpperCase(Locale.ROOT));
    } catch (DateTimeParseException e) {
      timeout = Duration.ZERO;
    }
    if (timeout.toMillis() <= 0) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          PodEnvironment.STATEMENT_TIMEOUT + " is '" + text + "', which is not a valid duration",
          "Use a positive duration such as 90s, 30m or 1h30m.");
    }
    return withAdmission(
        new Admission(admission.runningMax(), admission.queuedMax(), timeout.toMillis()));
  }

  public EngineConfig withCaches(Caches sizes) {
    return with(copy -> copy.caches = sizes);
  }

  public EngineConfig withSpillBytesMax(long bytes) {
    return with(
        copy ->
            copy.sqlEngine = new SqlEngine(sqlEngine.threads(), sqlEngine.memoryBytesMax(), bytes));
  }

  private EngineConfig with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new EngineConfig(
        copy.cluster,
        stagingFolder,
        spillFolder,
        resultFolder,
        cacheFolder,
        copy.secretsFolder,
        copy.sqlEngine,
        copy.admission,
        statement,
        result,
        copy.caches);
  }

  /** The components that a copy can change. */
  private final class Copy {
    String cluster = cluster();
    Path secretsFolder = secretsFolder();
    SqlEngine sqlEngine = sqlEngine();
    Admission admission = admission();
    Caches caches = caches();
  }
}
