package dev.weir.contracts.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Settings of an engine node. Every limit of the node is here, under a name.
 *
 * @param cluster name of the ComputeCluster that the node belongs to
 * @param stagingFolder files in the making; the SQL engine of Weir's own code may read and write it
 * @param spillFolder what does not fit in memory; wiped at every start
 * @param resultFolder results that do not fit in memory; wiped at every start
 * @param cacheFolder what was read of data files of a store that is not a folder of this machine,
 *     and what is hot of any, which is wiped at every start
 * @param secretsFolder as {@link SecretFolder} reads it: names and passwords of databases outside
 * @param sqlEngine limits of the SQL engine
 * @param admission how many queries, and for how long
 * @param statement limits of one statement
 * @param result limits of one result
 * @param caches sizes of the caches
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
   * @param threads of all queries together
   * @param memoryBytesMax of all queries together; beyond it they spill
   * @param spillBytesMax in the spill folder; beyond it a query fails with OUT_OF_MEMORY
   */
  public record SqlEngine(int threads, long memoryBytesMax, long spillBytesMax) {}

  /**
   * @param runningMax queries that run at once
   * @param queuedMax queries that wait; one more is refused with QUEUE_FULL
   * @param timeoutMillisMax from submission; a request may ask for less
   */
  public record Admission(int runningMax, int queuedMax, long timeoutMillisMax) {
    /**
     * The default of the process, and of a ComputeCluster's {@code spec.limits.statementTimeout}.
     */
    public static final long TIMEOUT_MILLIS_DEFAULT = 600_000;
  }

  /**
   * @param bytesMax of its text in UTF-8; checked before anything reads it
   * @param columnsMax of its result
   * @param tablesMax that it reads, those behind views included
   * @param viewDepthMax views in views
   */
  public record Statement(int bytesMax, int columnsMax, int tablesMax, int viewDepthMax) {}

  /**
   * @param rowsMax of a result that is kept; 0: no limit but the bytes
   * @param bytesMax of one result that is kept; beyond it RESULT_TOO_LARGE
   * @param memoryBytesMax of one result in memory; larger ones go to the result folder
   * @param diskBytesMax of all kept results; beyond it the oldest expire
   * @param keepMillis how long a result can be fetched after the query ended
   * @param keptMax how many ended queries can be asked about with their result
   */
  public record Result(
      long rowsMax,
      long bytesMax,
      long memoryBytesMax,
      long diskBytesMax,
      long keepMillis,
      int keptMax) {}

  /**
   * @param resultBytesMax of the result cache
   * @param resultEntryBytesMax a larger result is not cached
   * @param sharedResultBytesMax of results in the object store, which gateways share and find again
   *     when they start; 0: there are none
   * @param statementBytesMax parsed statements, by the size of their syntax trees
   * @param metadataBytesMax Iceberg metadata files, by their size as JSON
   * @param manifestFilesMax entries of Iceberg manifests, one a data file
   * @param footersMax Parquet footers, one a data file
   * @param viewSetsMax sets of views that the SQL engine keeps for statements that come again
   * @param fileBytesMax of what is kept of data files in the cache folder; also the limit of what
   *     one statement reads, when the store is not a folder of this machine
   * @param fileFetchesMax requests to such a store at once
   * @param hotBytesMax of columns that keep being read, in the SQL engine's own format; 0: there
   *     are none
   * @param diskFreeShare of the disk with the cache folder, which data files and hot columns leave
   *     free; 0: nothing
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
      double diskFreeShare) {

    /** How much of the room on a node's disk is for columns that keep being read. */
    private static final double HOT_SHARE = 0.4;

    /** More than the 15 % below which Kubernetes evicts pods. */
    private static final double FREE_SHARE = 0.2;

    /**
     * The same with so much room for data files and what is hot of them, on a disk that others use
     * as well.
     */
    public Caches withDiskBytesMax(long bytes) {
      long hot = (long) (HOT_SHARE * bytes);
      return withFileBytesMax(bytes - hot).withHotBytesMax(hot).withDiskFreeShare(FREE_SHARE);
    }

    /** The same with another share of the disk left free. */
    public Caches withDiskFreeShare(double share) {
      return new Caches(
          resultBytesMax,
          resultEntryBytesMax,
          sharedResultBytesMax,
          statementBytesMax,
          metadataBytesMax,
          manifestFilesMax,
          footersMax,
          viewSetsMax,
          fileBytesMax,
          fileFetchesMax,
          hotBytesMax,
          share);
    }

    /** The same with room for more or fewer data files. */
    public Caches withFileBytesMax(long bytes) {
      return new Caches(
          resultBytesMax,
          resultEntryBytesMax,
          sharedResultBytesMax,
          statementBytesMax,
          metadataBytesMax,
          manifestFilesMax,
          footersMax,
          viewSetsMax,
          bytes,
          fileFetchesMax,
          hotBytesMax,
          diskFreeShare);
    }

    /** The same with room for more or fewer columns that keep being read. */
    public Caches withHotBytesMax(long bytes) {
      return new Caches(
          resultBytesMax,
          resultEntryBytesMax,
          sharedResultBytesMax,
          statementBytesMax,
          metadataBytesMax,
          manifestFilesMax,
          footersMax,
          viewSetsMax,
          fileBytesMax,
          fileFetchesMax,
          bytes,
          diskFreeShare);
    }
  }

  private static final long MIB = 1L << 20;

  /** Where columns are that keep being read: in the cache folder. */
  public Path hotFolder() {
    return cacheFolder.resolve("hot");
  }

  /** Where it is written down which rows of data files are deleted: in the cache folder. */
  public Path deletesFolder() {
    return cacheFolder.resolve("deleted");
  }

  /**
   * Where data files are read from while the cache folder cannot be written: in memory, on systems
   * that have such a folder.
   */
  public Path spareFolder() {
    String name = UUID.nameUUIDFromBytes(cacheFolder.toString().getBytes(UTF_8)).toString();
    return Path.of("/dev/shm", "weir-" + name);
  }

  /** What a node of that many threads and that much memory uses when nothing else is said. */
  public static EngineConfig defaults(Path folder, int threads, long memoryBytesMax) {
    return new EngineConfig(
        "default",
        folder.resolve("staging"),
        folder.resolve("spill"),
        folder.resolve("results"),
        folder.resolve("files"),
        folder.resolveSibling("secrets"),
        new SqlEngine(threads, memoryBytesMax, 20_000 * MIB),
        new Admission(Math.max(4, threads), 200, Admission.TIMEOUT_MILLIS_DEFAULT),
        new Statement((int) MIB, 5_000, 200, 16),
        new Result(0, 4_000 * MIB, 16 * MIB, 20_000 * MIB, 3_600_000, 1_000),
        new Caches(
            128 * MIB,
            8 * MIB,
            2_000 * MIB,
            64 * MIB,
            64 * MIB,
            200_000,
            20_000,
            64,
            20_000 * MIB,
            8,
            8_000 * MIB,
            0));
  }

  /** The same for another ComputeCluster. */
  public EngineConfig withCluster(String name) {
    return new EngineConfig(
        name,
        stagingFolder,
        spillFolder,
        resultFolder,
        cacheFolder,
        secretsFolder,
        sqlEngine,
        admission,
        statement,
        result,
        caches);
  }

  /**
   * The same with secrets from another folder.
   *
   * @param folder null or blank: as it is
   */
  public EngineConfig withSecretsFolder(@Nullable String folder) {
    return folder == null || folder.isBlank()
        ? this
        : new EngineConfig(
            cluster,
            stagingFolder,
            spillFolder,
            resultFolder,
            cacheFolder,
            Path.of(folder.strip()).toAbsolutePath(),
            sqlEngine,
            admission,
            statement,
            result,
            caches);
  }

  /** The same with other limits of how many queries. */
  public EngineConfig withAdmission(Admission limits) {
    return new EngineConfig(
        cluster,
        stagingFolder,
        spillFolder,
        resultFolder,
        cacheFolder,
        secretsFolder,
        sqlEngine,
        limits,
        statement,
        result,
        caches);
  }

  /**
   * The same with another longest time for a statement.
   *
   * @param text such as {@code 90s}, {@code 30m} or {@code 1h30m}; null or blank: as it is
   * @throws WeirException INVALID_CONFIGURATION
   */
  public EngineConfig withStatementTimeout(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return this;
    }
    Duration longest;
    try {
      longest = Duration.parse("PT" + text.strip().toUpperCase(Locale.ROOT));
    } catch (DateTimeParseException e) {
      longest = Duration.ZERO;
    }
    if (longest.toMillis() <= 0) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          PodEnvironment.STATEMENT_TIMEOUT + " is '" + text + "', which is no length of time",
          "Write it as 90s, 30m or 1h30m.");
    }
    return withAdmission(
        new Admission(admission.runningMax(), admission.queuedMax(), longest.toMillis()));
  }

  /** The same with other caches. */
  public EngineConfig withCaches(Caches sizes) {
    return new EngineConfig(
        cluster,
        stagingFolder,
        spillFolder,
        resultFolder,
        cacheFolder,
        secretsFolder,
        sqlEngine,
        admission,
        statement,
        result,
        sizes);
  }
}
