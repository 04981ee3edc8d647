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

/** Writes columns of tables into files in the SQL engine's own format. One thread at a time. */
public final class HotFiller {
  /** The engine's format with the compressions that it has had since then. */
  private static final String STORAGE = "latest";

  /** A file has a whole number of blocks for each column. */
  private static final int BLOCK_BYTES = 262_144;

  private static final int SMALL_BLOCK_BYTES = 16_384;

  /** Data files of fewer bytes are worth small blocks only. */
  private static final long SMALL_BYTES = 16L << 20;

  private final DuckEngine engine;
  private final FilePlaces places;
  private final ParquetScans scans;
  private @Nullable DuckDBConnection running;

  public HotFiller(DuckEngine engine, FilePlaces places, ParquetScans scans) {
    this.engine = engine;
    this.places = places;
    this.scans = scans;
  }

  /**
   * Where a file comes from.
   *
   * @param table whose columns they are
   * @param columns that are written
   * @param former a file with these columns of other data files of the table, to which {@code
   *     files} are added; null: there is none
   * @param planned knows which rows of the files are deleted
   * @param files the data files
   */
  public record Source(
      ResolvedTable table,
      List<NestedField> columns,
      @Nullable Path former,
      PlannedTable planned,
      List<DataFile> files) {

    private List<FileRead> reads() {
      Set<Integer> ids = columns.stream().map(NestedField::fieldId).collect(Collectors.toSet());
      return files.stream().map(file -> new FileRead(file, ids)).toList();
    }
  }

  /**
   * Makes a file and opens it. Where it fails, there is no file.
   *
   * @param number no other file has had
   * @param deadline until which to wait for data files
   * @throws IOException whatever is the matter
   */
  public HotDatabase fill(Source source, Path folder, long number, Instant deadline)
      throws IOException {
    String name = HotDatabase.PREFIX + number;
    Path file = folder.resolve(number + ".duckdb");
    boolean done = false;
    scans.findDeleted(source.table(), source.planned());
    try (FilePlaces.Lease lease = places.lease(source.reads(), deadline)) {
      if (source.former() != null) {
        Files.copy(source.former(), file);
      }
      write(source, lease, name, file);
      HotDatabase database = new HotDatabase(engine, name, file);
      database.open();
      done = true;
      return database;
    } catch (SQLException e) {
      throw new IOException("cannot make " + file, e);
    } finally {
      if (!done) {
        Files.deleteIfExists(file);
        Files.deleteIfExists(Path.of(file + ".wal"));
      }
    }
  }

  private void write(Source source, FilePlaces.Lease held, String name, Path file)
      throws SQLException {
    String columns =
        source.columns().stream()
            .map(field -> SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    String rows =
        "SELECT "
            + columns
            + " FROM "
            + scans.scan(held, source.table(), source.planned(), source.files());
    String target = new HotDatabase(engine, name, file).relation();
    DuckDBConnection connection = engine.lend();
    boolean usable = false;
    try (ResourceBudget.Claim claim = engine.budget().claim(null);
        Statement statement = connection.createStatement()) {
      begin(connection);
      statement.execute(
          "ATTACH " + SqlText.string(file.toString()) + " AS " + name + options(source));
      try {
        statement.execute(
            source.former() == null
                ? "CREATE TABLE " + target + " AS " + rows
                : "INSERT INTO " + target + " " + rows);
      } finally {
        // Which writes what is only in memory or in its log.
        statement.execute("DETACH " + name);
      }
      usable = true;
    } finally {
      end();
      engine.giveBack(connection, usable);
    }
  }

  /** A file that is added to has its own already. */
  private static String options(Source source) {
    if (source.former() != null) {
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

  /** Has what is being written fail. From any thread. */
  public synchronized void cancel() {
    if (running != null) {
      Interrupts.interrupt(running);
    }
  }
}
