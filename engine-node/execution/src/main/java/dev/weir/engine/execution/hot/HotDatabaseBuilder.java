package dev.weir.engine.execution.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.IdleGate;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.types.Types.NestedField;

/** Copies table columns into DuckDB database files for the hot tier. Thread-safe. */
public final class HotDatabaseBuilder {
  /** Selects DuckDB's latest storage format, which enables its newer compression methods. */
  private static final String STORAGE = "latest";

  /** The block size of a database file. Each column occupies a whole number of blocks. */
  private static final int BLOCK_BYTES = 262_144;

  private static final int SMALL_BLOCK_BYTES = 16_384;

  /**
   * If the source data is smaller than this, the database file uses the small block size to avoid
   * wasting space. Small blocks make compressing strings several times slower.
   */
  private static final long SMALL_BYTES = 1L << 20;

  /** The table property of the option {@code row_group_rows}. */
  private static final String ROW_GROUP_ROWS = "weir.row-group-rows";

  /** A row group consists of whole vectors of this size. */
  private static final int VECTOR_ROWS = 2_048;

  private final DuckEngine engine;
  private final DataFileLocator locator;
  private final ParquetScans scans;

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
   * @param planned all data files of the snapshot
   */
  public record Source(ResolvedTable table, List<NestedField> columns, PlannedTable planned) {
    Set<Integer> columnIds() {
      return columns.stream().map(NestedField::fieldId).collect(Collectors.toSet());
    }

    private boolean repeatsFiles() {
      return planned.files().stream().map(DataFile::location).distinct().count()
          < planned.files().size();
    }

    /** A table with small row groups is read by key, and a lookup scans a whole row group. */
    private int rowGroupRows() {
      int rows = table.metadata().propertyTryAsInt(ROW_GROUP_ROWS, HotDatabase.ROW_GROUP_ROWS_MAX);
      return Math.clamp(rows, VECTOR_ROWS, HotDatabase.ROW_GROUP_ROWS_MAX)
          / VECTOR_ROWS
          * VECTOR_ROWS;
    }

    /** Returns a name for the row key column that differs from those of the table's columns. */
    private String keyColumn() {
      String name = "weir_row_key";
      while (table.columns().stream().anyMatch(name::equalsIgnoreCase)) {
        name += "_";
      }
      return name;
    }
  }

  /** Signals that a refresh cannot produce all rows, as when a restore brings deleted rows back. */
  public static final class RowsMissingException extends IOException {
    private static final long serialVersionUID = 1;
  }

  /**
   * Writes a hot tier file and attaches it. Leaves no file behind on failure.
   *
   * @param number a unique number that names the file
   * @throws IOException if the file cannot be written or attached
   */
  public HotDatabase fill(Source source, Path directory, long number, HotWrite write)
      throws IOException {
    ResolvedTable table = source.table();
    HotContents.Header header =
        new HotContents.Header(
            source.keyColumn(),
            source.rowGroupRows(),
            !HotSnapshot.isCurrent(table),
            table.foreign() != null,
            source.repeatsFiles());
    int blockBytes = source.planned().bytesTotal() < SMALL_BYTES ? SMALL_BLOCK_BYTES : BLOCK_BYTES;
    HotDatabase database = new HotDatabase(engine, directory, number);
    database.setContents(
        new HotContents(header, HotSnapshot.of(table), source.columns(), Map.of(), 0));
    boolean done = false;
    try {
      database.attach(
          header.rowGroupRows(), ", STORAGE_VERSION '" + STORAGE + "', BLOCK_SIZE " + blockBytes);
      apply(database, source, write);
      // Detaching flushes data that is still in memory or in the write-ahead log.
      database.detach();
      database.attach(header.rowGroupRows(), "");
      done = true;
      return database;
    } catch (SQLException e) {
      throw new IOException("cannot create the hot tier file " + database.file(), e);
    } finally {
      if (!done) {
        database.close();
      }
    }
  }

  /**
   * Changes a file in place, in one transaction, to hold the source. No query may be reading it. It
   * is unchanged after an unchecked exception.
   *
   * @throws RowsMissingException if the source must be written anew; the file is unchanged
   * @throws IOException if the file must be discarded
   */
  public void refresh(HotDatabase database, Source source, HotWrite write) throws IOException {
    if (source.repeatsFiles()
        || database.contents().header().repeatsFiles()
        || source.table().columns().stream()
            .anyMatch(database.contents().header().keyColumn()::equalsIgnoreCase)) {
      throw new RowsMissingException();
    }
    try {
      apply(database, source, write);
    } catch (SQLException e) {
      throw new IOException("cannot change the hot tier file " + database.file(), e);
    }
  }

  /**
   * Attaches a file that an earlier process wrote.
   *
   * @throws IOException if the file is damaged or incomplete; it has then been deleted
   */
  public HotDatabase reopen(Path directory, long number) throws IOException {
    HotDatabase database = new HotDatabase(engine, directory, number);
    try {
      database.load();
      return database;
    } catch (SQLException | IOException | RuntimeException e) {
      database.close();
      throw new IOException("cannot open the hot tier file " + database.file(), e);
    }
  }

  /** Returns the gate for writes that can wait until the engine is idle. */
  public IdleGate idleGate() {
    return engine.budget().idleGate();
  }

  private void apply(HotDatabase database, Source source, HotWrite write)
      throws SQLException, IOException {
    HotContents.Changes changes = database.contents().changesTo(source);
    Set<Integer> ids = source.columnIds();
    List<FileRead> reads = changes.added().stream().map(each -> new FileRead(each, ids)).toList();
    // Before the lease: waiting for delete files while holding it could deadlock.
    Map<String, DeleteBitmap> deleted;
    Runnable unpin;
    try (DeleteBitmap.Pins loading = new DeleteBitmap.Pins()) {
      deleted = loadDeletes(source, changes, loading);
      unpin = DeleteBitmap.pin(deleted.values());
    }
    try (DataFileLocator.Lease lease = locator.lease(reads, write.fetchDeadline())) {
      List<FileRows.Source> added =
          scans.sources(lease, source.table(), source.planned(), changes.added());
      HotTableUpdate update = new HotTableUpdate(database, source, deleted, write);
      database.setContents(
          write.commit(engine, () -> update.apply(changes, scans.rowsOf(source.table()), added)));
    } finally {
      unpin.run();
    }
  }

  private Map<String, DeleteBitmap> loadDeletes(
      Source source, HotContents.Changes changes, DeleteBitmap.Pins pins) {
    Map<String, DeleteBitmap> deleted = new HashMap<>();
    for (DataFile file :
        Stream.concat(changes.added().stream(), changes.changed().stream()).toList()) {
      List<DeleteFile> deletes = source.planned().deletesOf(file);
      if (!deletes.isEmpty()) {
        deleted.put(file.location(), scans.deleteBitmap(source.table(), file, deletes, pins::add));
      }
    }
    return deleted;
  }
}
