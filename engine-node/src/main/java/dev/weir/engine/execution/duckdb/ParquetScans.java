package dev.weir.engine.execution.duckdb;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.TableProperties;

/**
 * Writes the scan of a table's Parquet files. Columns are found by Iceberg's field ids, so that
 * files from before a rename, an addition or a removal are read right; where all files have the
 * columns that the table has, their names are enough. Files without ids are read by the table's
 * name mapping. Rows that were deleted without their file being rewritten are left out.
 * Thread-safe.
 */
public final class ParquetScans {
  private final FilePlaces places;
  private final FileShapes shapes;
  private final DeletedRows deleted;
  private final Cache<String, List<String>> names;

  /**
   * @param places of the data files, from where {@code deleted} has its rows, too
   * @param filesMax data files of which it is remembered what columns they have
   */
  public ParquetScans(DuckEngine engine, FilePlaces places, DeletedRows deleted, int filesMax) {
    this.places = places;
    this.shapes = new FileShapes(engine, filesMax);
    this.deleted = deleted;
    this.names = Caffeine.newBuilder().maximumSize(filesMax).build();
  }

  /**
   * Finds out which rows of a table's files are deleted, if any. Done before the files are held:
   * whoever holds some must not wait for others.
   */
  void findDeleted(ResolvedTable table, PlannedTable planned) {
    for (DataFile file : planned.files()) {
      if (!planned.deletesOf(file).isEmpty()) {
        String ignored = deletedRows(table, file, planned.deletesOf(file));
      }
    }
  }

  /**
   * What stands in a FROM for those data files of a table.
   *
   * @param held has them
   * @param planned knows which of their rows are deleted
   * @throws WeirException STATEMENT_NOT_SUPPORTED, CORRUPT_DATA_FILE
   */
  String scan(
      FilePlaces.Lease held, ResolvedTable table, PlannedTable planned, List<DataFile> files) {
    requireParquet(table, files);
    boolean named = mayLackIds(table, files);
    List<FileRows.Source> sources = new ArrayList<>(files.size());
    for (DataFile file : files) {
      List<DeleteFile> deletes = planned.deletesOf(file);
      sources.add(
          new FileRows.Source(
              file,
              held.pathsOf(file.location()),
              named ? namesWithoutIds(file) : List.of(),
              deletes.isEmpty() ? null : deletedRows(table, file, deletes)));
    }
    return new FileRows(
            table,
            table.schema().columns(),
            false,
            some ->
                shapes.fit(
                    table,
                    some.stream().map(each -> places.pathOf(each.file().location())).toList()))
        .of(sources);
  }

  /**
   * The file with the numbers of a data file's deleted rows, see {@link DeletedRows}.
   *
   * @param deletes what says so; at least one
   */
  String deletedRows(ResolvedTable table, DataFile file, List<DeleteFile> deletes) {
    return deleted.pathOf(table, file, deletes);
  }

  /**
   * Engines that add files without ids usually set a name mapping. Without one, the first file and
   * those without a sort order are inspected: a file with a sort order was written for the table.
   */
  private boolean mayLackIds(ResolvedTable table, List<DataFile> files) {
    return !files.isEmpty()
        && (table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, null) != null
            || !namesWithoutIds(files.getFirst()).isEmpty()
            || files.stream()
                .filter(file -> file.sortOrderId() == null || file.sortOrderId() == 0)
                .anyMatch(file -> !namesWithoutIds(file).isEmpty()));
  }

  /** The columns of a file without field ids; none when it has them. */
  private List<String> namesWithoutIds(DataFile file) {
    return names.get(
        places.pathOf(file.location()),
        path -> {
          try {
            List<String> found = ParquetNames.ofFileWithoutIds(Path.of(path));
            return found == null ? List.of() : found;
          } catch (IOException e) {
            // The SQL engine meets the same failure, and says what it is about.
            return List.of();
          }
        });
  }

  private static void requireParquet(ResolvedTable table, List<DataFile> files) {
    for (DataFile file : files) {
      if (file.format() != FileFormat.PARQUET) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "table " + table.name() + " has " + file.format() + " files",
            "Weir reads Parquet; rewrite the table's data files as Parquet.");
      }
    }
  }
}
