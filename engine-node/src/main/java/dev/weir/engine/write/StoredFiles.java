package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.FileRows;
import dev.weir.engine.execution.duckdb.FileRows.Source;
import dev.weir.engine.execution.duckdb.ParquetNames;
import dev.weir.engine.session.SessionOpener;
import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.DeleteFileSet;

/**
 * Plans and fetches a table's existing data files so that DuckDB can read them during a write.
 * Thread-safe.
 */
public final class StoredFiles {
  private final ObjectStore store;
  private final SessionOpener sessions;

  /**
   * @param sessions resolves the deleted rows of a file
   */
  StoredFiles(ObjectStore store, SessionOpener sessions) {
    this.store = store;
    this.sessions = sessions;
  }

  /**
   * Returns the files of a snapshot that may contain rows matching {@code filter}.
   *
   * @throws WeirException PERMISSION_DENIED if a file is outside the table's location,
   *     STATEMENT_NOT_SUPPORTED if a file is not Parquet
   */
  public static List<FileScanTask> plan(Table table, long snapshotId, Expression filter) {
    List<FileScanTask> files = new ArrayList<>();
    try (CloseableIterable<FileScanTask> planned =
        LocationGuard.planFiles(scan(table, snapshotId).filter(filter))) {
      for (FileScanTask file : planned) {
        requireParquet(file);
        files.add(file);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return files;
  }

  /** Returns all data files of a snapshot, with their bounds and delete files. */
  public static List<FileScanTask> all(Table table, Snapshot snapshot) {
    List<FileScanTask> files = new ArrayList<>();
    try (CloseableIterable<FileScanTask> planned =
        LocationGuard.planFiles(scan(table, snapshot.snapshotId()))) {
      planned.forEach(files::add);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return files;
  }

  /** Returns the delete files that apply only to the removed data files. */
  public static DeleteFileSet obsoleteDeletes(
      Table table, Snapshot snapshot, Collection<FileScanTask> removed) {
    DeleteFileSet deletes = DeleteFileSet.create();
    removed.forEach(file -> deletes.addAll(file.deletes()));
    if (!deletes.isEmpty()) {
      Set<String> removedLocations =
          removed.stream().map(file -> file.file().location()).collect(Collectors.toSet());
      for (FileScanTask file : all(table, snapshot)) {
        if (!removedLocations.contains(file.file().location())) {
          file.deletes().forEach(deletes::remove);
        }
      }
    }
    return deletes;
  }

  /**
   * Creates a scan that returns all delete files of each data file, which are needed because whole
   * files are rewritten. Without {@code ignoreResiduals}, Iceberg would omit the equality deletes
   * whose bounds do not match the scan's filter.
   */
  private static TableScan scan(Table table, long snapshotId) {
    return table
        .newScan()
        .useSnapshot(snapshotId)
        .includeColumnStats()
        .ignoreResiduals()
        .planWith(ManifestExecutors.of(table));
  }

  private static void requireParquet(FileScanTask file) {
    if (file.file().format() != FileFormat.PARQUET) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the table has data files in "
              + file.file().format()
              + ", but Weir can rewrite only Parquet",
          "Rewrite the table's data files as Parquet with the engine that wrote them.");
    }
  }

  /**
   * Returns the files as local sources, downloading them into {@code work} if the store is remote.
   */
  public List<Source> fetch(Table table, Collection<FileScanTask> files, StagedWork work)
      throws IOException {
    ResolvedTable resolved = resolved(table);
    List<Source> sources = new ArrayList<>(files.size());
    for (FileScanTask file : files) {
      Path path = localPath(file.file().location(), work);
      List<String> names = ParquetNames.ofFileWithoutIds(path);
      sources.add(
          new Source(
              file.file(),
              List.of(path.toString()),
              names == null ? List.of() : names,
              file.deletes().isEmpty()
                  ? null
                  : sessions.deletedRows(resolved, file.file(), file.deletes())));
    }
    return sources;
  }

  private static ResolvedTable resolved(Table table) {
    return new ResolvedTable(
        RelationName.parse(table.name(), ""),
        Policy.getDefaultInstance(),
        Pin.NOW,
        ((HasTableOperations) table).operations().current(),
        table.schema(),
        table.currentSnapshot());
  }

  /** Returns the local path of a file, downloading it into {@code work} if the store is remote. */
  Path localPath(String location, StagedWork work) throws IOException {
    String key = store.keyOf(location);
    Optional<Path> inPlace = store.localPath(key);
    return inPlace.isPresent() ? inPlace.get() : fetch(key, work);
  }

  private Path fetch(String key, StagedWork work) throws IOException {
    Path copy = work.newPath("fetched");
    try (InputStream content = store.open(key, 0)) {
      Files.copy(content, copy);
    } catch (NoSuchFileException missing) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "the data file " + key + " of the table is missing",
          "Restore the missing data file, or roll the table back to a snapshot that has all "
              + "its files.",
          missing);
    }
    return copy;
  }

  /**
   * Returns SQL for a relation with the live rows of stored files.
   *
   * @param files at least one file
   * @param withFile whether to include the {@link FileRows#FILE} column
   */
  public static String relation(
      Table table, List<Source> files, List<Types.NestedField> columns, boolean withFile) {
    return new FileRows(resolved(table), columns, withFile, some -> false).of(files);
  }

  /**
   * Returns SQL for a relation with the rows of newly written files, without schema mapping or
   * deletes.
   */
  static String writtenRelation(Collection<Path> files) {
    return "read_parquet("
        + SqlText.strings(files.stream().map(Path::toString).toList())
        + ", hive_partitioning = false)";
  }
}
