package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Copies table columns into DuckDB database files for the hot tier. Used by one thread at a time.
 */
public final class HotDatabaseBuilder {
  /** Selects DuckDB's latest storage format, which enables its newer compression methods. */
  private static final String STORAGE = "latest";

  /** The block size of a database file. Each column occupies a whole number of blocks. */
  private static final int BLOCK_BYTES = 262_144;

  private static final int SMALL_BLOCK_BYTES = 16_384;

  /**
   * If the source data is smaller than this, the database file uses the small block size to avoid
   * wasting space.
   */
  private static final long SMALL_BYTES = 16L << 20;

  private final DuckEngine engine;
  private final DataFileLocator locator;
  private final ParquetScans scans;
  private @Nullable DuckDBConnection running;

  public HotDatabaseBuilder(DuckEngine engine, DataFileLocator locator, ParquetScans scans) {
    this.engine = engine;
    this.locator = locator;
    this.scans = scans;
  }

  /**
   * The data to copy into a hot tier file.
   *
   * @param table the source table
   * @param columns the columns to copy
   * @param previous an existing hot tier file with the same columns, whose rows the new file starts
   *     with; null for none
   * @param planned provides the deletes that apply to the files
   * @param files the data files to copy
   */
  public record Source(
      ResolvedTable table,
      List<NestedField> columns,
      @Nullable Path previous,
      PlannedTable planned,
      List<DataFile> files) {

    private List<FileRead> reads() {
      Set<Integer> ids = columns.stream().map(NestedField::fieldId).collect(Collectors.toSet());
      return files.stream().map(file -> new FileRead(file, ids)).toList();
    }
  }

  /**
   * Writes a hot tier file and attaches it. Leaves no file behind on failure.
   *
   * @param number a unique number that names the file
   * @param deadline when to stop waiting for data files
   * @throws IOException if the file cannot be written or attached
   */
  public HotDatabase fill(Source source, Path directory, long number, Instant deadline)
      throws IOException {
    String name = HotDatabase.PREFIX + number;
    Path file = directory.resolve(number + ".duckdb");
    boolean done = false;
    scans.materializeDeletes(source.table(), source.planned());
    try (DataFileLocator.Lease lease = locator.lease(source.reads(), deadline)) {
      if (source.previous() != null) {
        Files.copy(source.previous(), file);
      }
      write(source, lease, name, file);
      HotDatabase database = new HotDatabase(engine, name, file);
      database.open();
      done = true;
      return database;
    } catch (SQLException e) {
      throw new IOException("cannot create the hot tier file " + file, e);
    } finally {
      if (!done) {
        Files.deleteIfExists(file);
        Files.deleteIfExists(Path.of(file + ".wal"));
      }
    }
  }

  private void write(Source source, DataFileLocator.Lease lease, String name, Path file)
      throws SQLException {
    String columns =
        source.columns().stream()
            .map(field -> SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    String rows =
        "SELECT "
            + columns
            + " FROM "
            + scans.scan(lease, source.table(), source.planned(), source.files());
    String target = new HotDatabase(engine, name, file).relation();
    DuckDBConnection connection = engine.borrow();
    boolean usable = false;
    try (ResourceBudget.Claim claim = engine.budget().claim(null);
        Statement statement = connection.createStatement()) {
      begin(connection);
      statement.execute(
          "ATTACH " + SqlText.string(file.toString()) + " AS " + name + options(source));
      try {
        statement.execute(
            source.previous() == null
                ? "CREATE TABLE " + target + " AS " + rows
                : "INSERT INTO " + target + " " + rows);
      } finally {
        // Detaching flushes data that is still in memory or in the write-ahead log.
        statement.execute("DETACH " + name);
      }
      usable = true;
    } finally {
      end();
      engine.release(connection, usable);
    }
  }

  /**
   * Returns the ATTACH options for a new file. A file that is appended to retains its original
   * options.
   */
  private static String options(Source source) {
    if (source.previous() != null) {
      return "";
    }
    long bytes = source.files().stream().mapToLong(DataFile::fileSizeInBytes).sum();
    return " (STORAGE_VERSION '"
        + STORAGE
        + "', BLOCK_SIZE "
        + (bytes < SMALL_BYTES ? SMALL_BLOCK_BYTES : BLOCK_BYTES)
        + ")";
  }

  private synchronized void begin(DuckDBConnection connection) {
    running = connection;
  }

  private synchronized void end() {
    running = null;
  }

  /** Aborts the write in progress. May be called from any thread. */
  public synchronized void cancel() {
    if (running != null) {
      Interrupts.interrupt(running);
    }
  }
}
