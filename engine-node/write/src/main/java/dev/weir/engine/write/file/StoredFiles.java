package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.scan.FileRows.Source;
import dev.weir.engine.execution.scan.ParquetNames;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.InclusiveMetricsEvaluator;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ContentFileUtil;
import org.apache.iceberg.util.DeleteFileSet;
import org.jspecify.annotations.Nullable;

/**
 * Plans and fetches a table's existing data files so that DuckDB can read them during a write.
 * Thread-safe.
 */
public final class StoredFiles {
  /**
   * How long a write waits for the file cache before it downloads the files itself. The write's own
   * query may be holding the cache space.
   */
  private static final Duration CACHE_TIMEOUT = Duration.ofMinutes(1);

  private final ObjectStore store;
  private final SessionOpener sessions;

  /**
   * @param sessions provides the file cache and the deleted rows of a file
   */
  StoredFiles(ObjectStore store, SessionOpener sessions) {
    this.store = store;
    this.sessions = sessions;
  }

  /**
   * Returns the files of a snapshot that may contain rows matching {@code filter}, which refers to
   * the table's current schema.
   *
   * @throws WeirException PERMISSION_DENIED if a file is outside the table's location,
   *     STATEMENT_NOT_SUPPORTED if a file is not Parquet
   */
  public static List<FileScanTask> plan(Table table, long snapshotId, Expression filter) {
    if (filter.op() == Expression.Operation.FALSE) {
      return List.of();
    }
    // A filtered scan would bind the filter to the snapshot's schema, which may lack a column.
    InclusiveMetricsEvaluator bounds = new InclusiveMetricsEvaluator(table.schema(), filter, true);
    List<FileScanTask> files =
        all(table, table.snapshot(snapshotId)).stream()
            .filter(task -> bounds.eval(task.file()))
            .toList();
    files.forEach(task -> requireParquet(task.file()));
    return files;
  }

  /** Like {@link TableVersion#of}, but reads only the manifests that this node has not cached. */
  TableVersion version(Table table, @Nullable Snapshot snapshot, Expression range) {
    Map<String, LiveFile> files = new LinkedHashMap<>();
    sessions.planFiles(
        resolved(table, snapshot),
        range,
        (file, deletes) -> {
          requireParquet(file);
          files.put(file.location(), new LiveFile(file, deletes));
        });
    return new TableVersion(snapshot, files);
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
      Table table, Snapshot snapshot, Collection<LiveFile> removed) {
    DeleteFileSet deletes = DeleteFileSet.create();
    removed.forEach(file -> deletes.addAll(file.deletes()));
    if (!deletes.stream().allMatch(ContentFileUtil::isFileScoped)) {
      Set<String> removedLocations =
          removed.stream().map(LiveFile::location).collect(Collectors.toSet());
      for (FileScanTask file : all(table, snapshot)) {
        if (!removedLocations.contains(file.file().location())) {
          file.deletes().forEach(deletes::remove);
        }
      }
    }
    return deletes;
  }

  private static TableScan scan(Table table, long snapshotId) {
    return table
        .newScan()
        .useSnapshot(snapshotId)
        .includeColumnStats()
        .planWith(ManifestExecutors.of(table));
  }

  private static void requireParquet(DataFile file) {
    if (file.format() != FileFormat.PARQUET) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the table has data files in " + file.format() + ", but Weir can rewrite only Parquet",
          "Rewrite the table's data files as Parquet with the engine that wrote them.");
    }
  }

  /** Makes columns of the files readable. The caller must close the result. */
  StoredRows open(WriteScope scope, List<LiveFile> files, List<Types.NestedField> columns)
      throws IOException {
    // The result takes its own pins.
    try (DeleteBitmap.Pins pins = new DeleteBitmap.Pins()) {
      return open(scope, files, columns, pins);
    }
  }

  private StoredRows open(
      WriteScope scope,
      List<LiveFile> files,
      List<Types.NestedField> columns,
      DeleteBitmap.Pins pins)
      throws IOException {
    // Resolve the deletes first: they need cache space too, and waiting for it under a lease could
    // deadlock.
    List<@Nullable DeleteBitmap> deleted = new ArrayList<>();
    for (LiveFile file : files) {
      deleted.add(file.deletes().isEmpty() ? null : pinDeletes(scope.table(), file, pins));
    }
    SessionOpener.LocalFiles local =
        localFiles(scope, files.stream().map(LiveFile::file).toList(), columns);
    try {
      List<Source> sources = new ArrayList<>(files.size());
      for (int i = 0; i < files.size(); i++) {
        String path = local.paths().get(i);
        List<String> names = ParquetNames.ofFileWithoutIds(Path.of(path));
        sources.add(
            new Source(
                files.get(i).file(),
                List.of(path),
                names == null ? List.of() : names,
                deleted.get(i)));
      }
      return new StoredRows(resolved(scope.table()), columns, sources, local.release());
    } catch (IOException | RuntimeException failure) {
      local.release().run();
      throw failure;
    }
  }

  private DeleteBitmap pinDeletes(Table table, LiveFile file, DeleteBitmap.Pins pins) {
    return DeleteBitmap.of(
        sessions.deleteBitmap(
            resolved(table),
            file.file(),
            file.deletes(),
            handle -> pins.add(DeleteBitmap.of(handle))));
  }

  /**
   * Returns the path of a staged file that lists the positions of a data file's deleted rows. It
   * outlives the cached list, which the write's next list may evict.
   */
  String deletedRows(Table table, LiveFile file, StagedWork work) {
    return sessions
        .deletedRows(resolved(table), file.file(), file.deletes(), work::retain)
        .toString();
  }

  SessionOpener sessions() {
    return sessions;
  }

  /** Makes columns of files available locally. The caller must release the result. */
  SessionOpener.LocalFiles localFiles(
      WriteScope scope, List<DataFile> files, List<Types.NestedField> columns) throws IOException {
    Set<Integer> ids = columns.stream().map(Types.NestedField::fieldId).collect(Collectors.toSet());
    try {
      return sessions.lease(files, ids, Instant.now().plus(CACHE_TIMEOUT));
    } catch (WeirException failure) {
      if (failure.code() != ErrorCode.DISK_FULL && failure.code() != ErrorCode.DEADLINE_EXCEEDED) {
        throw failure;
      }
    }
    Path folder = Files.createDirectories(scope.work().newPath("fetched"));
    List<String> paths = new ArrayList<>();
    for (DataFile file : files) {
      paths.add(
          download(store.keyOf(file.location()), folder.resolve(paths.size() + ".parquet"))
              .toString());
    }
    return new SessionOpener.LocalFiles(
        paths,
        () -> {
          try {
            FileTrees.delete(folder);
          } catch (IOException failure) {
            throw SqlFailures.of(failure);
          }
        });
  }

  private static ResolvedTable resolved(Table table) {
    return resolved(table, table.currentSnapshot());
  }

  private static ResolvedTable resolved(Table table, @Nullable Snapshot snapshot) {
    return new ResolvedTable(
        RelationName.parse(table.name(), ""),
        Policy.getDefaultInstance(),
        Pin.NOW,
        ((HasTableOperations) table).operations().current(),
        table.schema(),
        snapshot);
  }

  private Path download(String key, Path copy) throws IOException {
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
   * Returns SQL for a relation with the rows of newly written files, without schema mapping or
   * deletes.
   */
  public static String writtenRelation(Collection<Path> files) {
    return "read_parquet("
        + SqlText.strings(files.stream().map(Path::toString).toList())
        + ", hive_partitioning = false)";
  }
}
