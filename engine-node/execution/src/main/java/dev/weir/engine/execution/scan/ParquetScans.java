package dev.weir.engine.execution.scan;

import com.github.benmanes.caffeine.cache.Cache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.TableProperties;

/**
 * Generates the SQL that scans a table's Parquet files. Columns are matched by Iceberg field ID, so
 * that files written before a column was renamed, added or dropped are read correctly. If all files
 * have the same {@link FileLayout}, the scan needs no mapping. Files without IDs use the table's
 * name mapping. Rows removed by delete files are excluded. Thread-safe.
 */
public final class ParquetScans {
  private final DataFileLocator locator;
  private final FileSchemaCache fileSchemas;
  private final DeletedRows deleted;
  private final Cache<String, List<String>> names;

  /**
   * Creates the generator.
   *
   * @param locator locates data files; must be the instance that {@code deleted} uses
   * @param filesMax maximum number of data files whose schemas are cached
   */
  public ParquetScans(
      DuckEngine engine, DataFileLocator locator, DeletedRows deleted, int filesMax) {
    this.locator = locator;
    this.fileSchemas = new FileSchemaCache(engine, filesMax);
    this.deleted = deleted;
    this.names = FooterCache.perFile(filesMax);
  }

  /**
   * Returns the FROM item that scans the given data files.
   *
   * @param lease the lease on the files
   * @param planned provides the deletes that apply to the files
   * @throws WeirException STATEMENT_NOT_SUPPORTED, CORRUPT_DATA_FILE
   */
  public String scan(
      DataFileLocator.Lease lease,
      ResolvedTable table,
      PlannedTable planned,
      List<DataFile> files) {
    return rowsOf(table).of(sources(lease, table, planned, files));
  }

  /**
   * Returns the data files as sources of {@link #rowsOf}; the arguments are as for {@link #scan}.
   */
  public List<FileRows.Source> sources(
      DataFileLocator.Lease lease,
      ResolvedTable table,
      PlannedTable planned,
      List<DataFile> files) {
    requireParquet(table, files);
    boolean named = mayLackIds(table, files);
    List<FileRows.Source> sources = new ArrayList<>(files.size());
    for (DataFile file : files) {
      List<DeleteFile> deletes = planned.deletesOf(file);
      sources.add(
          new FileRows.Source(
              file,
              lease.pathsOf(file.location()),
              named ? namesWithoutIds(file) : List.of(),
              deletes.isEmpty() ? null : deleteBitmap(table, file, deletes, alreadyPinned -> {}),
              lease.firstRowsOf(file.location())));
    }
    return sources;
  }

  /** Returns whether local data files can be read without a schema mapping. */
  public boolean matchSchema(ResolvedTable table, List<String> paths) {
    return fileSchemas.allMatch(table, paths);
  }

  /** Returns the generator of scans over all columns of a table. */
  public FileRows rowsOf(ResolvedTable table) {
    return new FileRows(
        table,
        table.schema().columns(),
        false,
        some -> false,
        source -> fileSchemas.findLayout(locator.pathOf(source.file().location())));
  }

  /**
   * Returns the path of the file that lists a data file's deleted rows; see {@link DeletedRows}.
   *
   * @param deletes the delete files that apply to the data file; not empty
   */
  public Path deletedRows(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, UnaryOperator<Path> retain) {
    return deleted.pathOf(table, file, deletes, retain);
  }

  /** Like {@link #deletedRows}, as a bitmap. */
  public DeleteBitmap deleteBitmap(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, Consumer<DeleteBitmap> pin) {
    return deleted.bitmapOf(table, file, deletes, pin);
  }

  /**
   * Returns whether any of the data files may lack Iceberg field IDs. This is assumed if the table
   * has a name mapping, which engines usually set when they add such files. Otherwise the first
   * file and all files without a sort order are inspected. A file with a sort order was written by
   * an Iceberg writer and so has IDs.
   */
  private boolean mayLackIds(ResolvedTable table, List<DataFile> files) {
    return !files.isEmpty()
        && (table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, null) != null
            || !namesWithoutIds(files.getFirst()).isEmpty()
            || files.stream()
                .filter(file -> file.sortOrderId() == null || file.sortOrderId() == 0)
                .anyMatch(file -> !namesWithoutIds(file).isEmpty()));
  }

  /** Returns the column names of a file without field IDs; empty if the file has IDs. */
  private List<String> namesWithoutIds(DataFile file) {
    return names.get(
        locator.pathOf(file.location()),
        path -> {
          try {
            List<String> found = ParquetNames.ofFileWithoutIds(Path.of(path));
            return found == null ? List.of() : found;
          } catch (IOException e) {
            // DuckDB will hit the same failure and report it with more context.
            return List.of();
          }
        });
  }

  static void requireParquet(ResolvedTable table, List<DataFile> files) {
    for (DataFile file : files) {
      if (file.format() != FileFormat.PARQUET) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "table " + table.name() + " has data files in the unsupported format " + file.format(),
            "Weir reads only Parquet. Rewrite the table's data files as Parquet.");
      }
    }
  }
}
