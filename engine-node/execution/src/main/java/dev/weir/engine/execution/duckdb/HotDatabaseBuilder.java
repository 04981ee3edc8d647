package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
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

  /** The table property of the option {@code row_group_rows}. */
  private static final String ROW_GROUP_ROWS = "weir.row-group-rows";

  /** DuckDB's default row group size. */
  private static final int ROW_GROUP_ROWS_MAX = 122_880;

  /** A row group consists of whole vectors of this size. */
  private static final int VECTOR_ROWS = 2_048;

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
   * @param previous a hot tier file of another snapshot with the same columns, which is copied and
   *     changed; null to copy all rows
   * @param planned all data files of the snapshot
   */
  public record Source(
      ResolvedTable table,
      List<NestedField> columns,
      @Nullable HotDatabase previous,
      PlannedTable planned) {
    private HotContents contents() {
      return previous == null ? HotContents.EMPTY : previous.contents();
    }

    /** Returns the changes that the new file needs. */
    public HotContents.Changes changes() {
      return contents().changesTo(planned);
    }

    /** A table with small row groups is read by key, and a lookup scans a whole row group. */
    private int rowGroupRows() {
      if (previous != null) {
        return previous.rowGroupRows();
      }
      int rows = table.metadata().propertyTryAsInt(ROW_GROUP_ROWS, ROW_GROUP_ROWS_MAX);
      return Math.clamp(rows, VECTOR_ROWS, ROW_GROUP_ROWS_MAX) / VECTOR_ROWS * VECTOR_ROWS;
    }

    /** Returns the name of the row key column, which differs from those of the copied columns. */
    private String keyColumn() {
      String name = "weir_row_key";
      while (columns.stream().map(NestedField::name).anyMatch(name::equalsIgnoreCase)) {
        name += "_";
      }
      return name;
    }
  }

  /**
   * Signals that a snapshot has rows that were deleted in the previous file, as after a restore.
   */
  public static final class RestoredRowsException extends IOException {
    private static final long serialVersionUID = 1;
  }

  /**
   * Writes a hot tier file and attaches it. Leaves no file behind on failure.
   *
   * @param number a unique number that names the file
   * @param deadline when to stop waiting for data files
   * @throws RestoredRowsException if the file cannot be derived from the previous file
   * @throws IOException if the file cannot be written or attached
   */
  public HotDatabase fill(Source source, Path directory, long number, Instant deadline)
      throws IOException {
    String name = HotDatabase.PREFIX + number;
    Path file = directory.resolve(number + ".duckdb");
    HotContents.Changes changes = source.changes();
    Set<Integer> ids =
        source.columns().stream().map(NestedField::fieldId).collect(Collectors.toSet());
    List<FileRead> reads = changes.added().stream().map(each -> new FileRead(each, ids)).toList();
    boolean done = false;
    scans.materializeDeletes(source.table(), source.planned());
    try (DataFileLocator.Lease lease = locator.lease(reads, deadline)) {
      if (source.previous() != null) {
        Files.copy(source.previous().file(), file);
      }
      FileRows.Keyed rows =
          scans
              .rowsOf(source.table())
              .withKeys(
                  scans.sources(lease, source.table(), source.planned(), changes.added()),
                  source.keyColumn(),
                  source.contents().nextNumber(),
                  HotContents.KEYS_PER_FILE);
      write(source, statements(source, changes, rows, HotDatabase.relationIn(name)), name, file);
      HotDatabase database =
          new HotDatabase(
              engine,
              name,
              file,
              source.contents().after(source.planned(), rows.files()),
              source.rowGroupRows());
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

  private List<String> statements(
      Source source, HotContents.Changes changes, FileRows.Keyed rows, String target) {
    String key = SqlText.name(source.keyColumn());
    List<String> statements = new ArrayList<>();
    if (!changes.removed().isEmpty()) {
      statements.add(
          "DELETE FROM %s WHERE %s // %s IN (SELECT unnest(%s))"
              .formatted(target, key, HotContents.KEYS_PER_FILE, changes.removed()));
    }
    List<DataFile> shrunk = withDeletes(source, changes.changed());
    if (!shrunk.isEmpty()) {
      statements.add(
          "DELETE FROM %s WHERE %s IN (SELECT %s[file_index::BIGINT + 1] + %s FROM %s)"
              .formatted(
                  target,
                  key,
                  shrunk.stream().map(source.contents()::firstKeyOf).toList(),
                  DeletedRows.ROW,
                  deletedRows(source, shrunk)));
    }
    if (!changes.added().isEmpty()) {
      String columns =
          source.columns().stream()
              .map(field -> SqlText.name(field.name()))
              .collect(Collectors.joining(", "));
      statements.add(
          (source.previous() == null ? "CREATE TABLE " + target + " AS" : "INSERT INTO " + target)
              + " SELECT %s, %s FROM %s".formatted(columns, key, rows.sql()));
    }
    return statements;
  }

  private static List<DataFile> withDeletes(Source source, List<DataFile> files) {
    return files.stream().filter(file -> !source.planned().deletesOf(file).isEmpty()).toList();
  }

  private String deletedRows(Source source, List<DataFile> files) {
    List<String> paths =
        files.stream()
            .map(file -> scans.deletedRows(source.table(), file, source.planned().deletesOf(file)))
            .toList();
    return "read_parquet(" + SqlText.strings(paths) + ")";
  }

  private void write(Source source, List<String> statements, String name, Path file)
      throws SQLException, RestoredRowsException {
    DuckDBConnection connection = engine.borrow();
    boolean usable = false;
    try (ResourceBudget.Claim claim = engine.budget().claim(null);
        Statement statement = connection.createStatement()) {
      begin(connection);
      statement.execute(
          "ATTACH " + SqlText.string(file.toString()) + " AS " + name + options(source));
      // A failed statement is closed, so DETACH needs a separate one.
      try (Statement change = connection.createStatement()) {
        for (String sql : statements) {
          change.execute(sql);
        }
        if (source.previous() != null) {
          requireAllRows(source, change, HotDatabase.relationIn(name));
        }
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

  /** Every remaining row belongs to the snapshot, so equal counts prove that none is missing. */
  private void requireAllRows(Source source, Statement statement, String target)
      throws SQLException, RestoredRowsException {
    List<DataFile> all = source.planned().files();
    List<DataFile> shrunk = withDeletes(source, all);
    String deleted =
        shrunk.isEmpty() ? "" : " + (SELECT count(*) FROM " + deletedRows(source, shrunk) + ")";
    try (ResultSet count =
        statement.executeQuery("SELECT (SELECT count(*) FROM " + target + ")" + deleted)) {
      if (!count.next()
          || count.getLong(1) != all.stream().mapToLong(DataFile::recordCount).sum()) {
        throw new RestoredRowsException();
      }
    }
  }

  /** Returns the ATTACH options. A file that is appended to retains its format and block size. */
  private static String options(Source source) {
    String rowGroups = " (ROW_GROUP_SIZE " + source.rowGroupRows();
    if (source.previous() != null) {
      return rowGroups + ")";
    }
    long bytes = source.planned().files().stream().mapToLong(DataFile::fileSizeInBytes).sum();
    return rowGroups
        + ", STORAGE_VERSION '"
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
