package dev.weir.engine.write;

import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.execution.duckdb.FileRows.Source;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Appends rows to tables. The files are written once; after a commit conflict, only the primary key
 * check is repeated against the new snapshot. Thread-safe.
 */
public final class TableWriter {
  private final WriteEnginePool engine;
  private final StagingArea staging;
  private final StoredFiles stored;
  private final FilePublisher publisher;

  public TableWriter(
      WriteEnginePool engine, StagingArea staging, ObjectStore store, SessionOpener sessions) {
    this.engine = engine;
    this.staging = staging;
    this.stored = new StoredFiles(store, sessions);
    this.publisher = new FilePublisher(store);
  }

  public StoredFiles stored() {
    return stored;
  }

  public FilePublisher publisher() {
    return publisher;
  }

  public WriteEnginePool engine() {
    return engine;
  }

  public WriteConfig config() {
    return engine.config();
  }

  public StagedWork begin(QueryContext context) {
    try {
      return staging.begin(context.queryId());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /**
   * Appends the rows of {@code source}.
   *
   * @param check the row policy that the rows must satisfy
   * @param record the load's ID; nothing is added if that load was committed concurrently
   * @throws WeirException PRIMARY_KEY_NULL, PRIMARY_KEY_DUPLICATE, NULL_NOT_ALLOWED, TYPE_MISMATCH,
   *     VALUE_ERROR, DISK_FULL, COMMIT_CONFLICT and others; nothing was added
   */
  public WriteResult append(
      Table table,
      WriteSource source,
      RowPolicyCheck check,
      LoadRecord record,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    try (StagedWork work = begin(context)) {
      List<WrittenFile> files = write(source, layout, work, context, progress);
      requireVisible(check, files, layout, context);
      if (files.isEmpty()) {
        record.commitWithoutRows(table, context.queryId());
        return WriteResult.EMPTY;
      }
      return commitAppend(table, layout, files, record, context, work)
          ? WriteResult.of(rowsOf(files), files)
          : WriteResult.EMPTY;
    }
  }

  /** Writes the rows of {@code source} to a table that the same transaction creates. */
  public WriteResult create(
      Transaction creation,
      WriteSource source,
      LoadRecord record,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    Table table = creation.table();
    TableLayout layout = TableLayout.of(table);
    try (StagedWork work = begin(context)) {
      List<WrittenFile> files = write(source, layout, work, context, progress);
      List<DataFile> published = publisher.publish(table, files, context.queryId(), work);
      commitOrWithdraw(
          published,
          work,
          () -> {
            // A background statement needs a snapshot even if it writes no rows, because the
            // snapshot records its write ID, which prevents a second execution.
            WriteId writeId = WriteId.of(context);
            if (!published.isEmpty() || writeId.value() != null) {
              AppendFiles append =
                  creation.newAppend().scanManifestsWith(ManifestExecutors.of(table));
              published.forEach(append::appendFile);
              writeId.recordIn(append, rowsOf(files));
              append.commit();
            }
            record.writeTo(creation, context.queryId());
            creation.commitTransaction();
          });
      return WriteResult.of(rowsOf(files), files);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  public static long rowsOf(List<WrittenFile> files) {
    return files.stream().mapToLong(WrittenFile::rows).sum();
  }

  /** Writes the rows to staged files and checks them for NOT NULL violations and duplicate keys. */
  List<WrittenFile> write(
      WriteSource source,
      TableLayout layout,
      StagedWork work,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    CancellableSqlRunner run = new CancellableSqlRunner(context, progress);
    List<WrittenFile> files;
    try {
      files =
          DataFileWriter.write(
              run, source.connection(), source.query(layout), layout, work.newPath("files"));
      source.checkLoss(layout, context, progress);
    } catch (SQLException failure) {
      throw source.explain(run, layout, failure);
    }
    Optional<Types.NestedField> nulls = KeyCheck.columnWithNulls(files, layout);
    if (nulls.isPresent()) {
      Types.NestedField field = nulls.get();
      long row = source.firstNull(run, layout, field.name());
      throw KeyCheck.nullValue(field, layout.isKey(field), row);
    }
    if (!layout.keyColumns().isEmpty() && !source.keyIsUnique() && !files.isEmpty()) {
      requireUnique(run, files, layout);
    }
    return layout.partitioning().isUnpartitioned() ? files : split(run, files, layout, work);
  }

  private List<WrittenFile> split(
      CancellableSqlRunner run, List<WrittenFile> files, TableLayout layout, StagedWork work)
      throws InterruptedException {
    try (WriteEnginePool.Lease lease = engine.lease()) {
      return PartitionSplitter.split(
          run, lease.connection(), files, layout, work.newPath("partitions"));
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  private void requireUnique(CancellableSqlRunner run, List<WrittenFile> files, TableLayout layout)
      throws InterruptedException {
    try (WriteEnginePool.Lease lease = engine.lease()) {
      DuckDBConnection connection = lease.connection();
      List<Path> paths = files.stream().map(WrittenFile::path).toList();
      KeyCheck.duplicateWithin(run, connection, paths, layout.keyColumns())
          .ifPresent(
              key -> {
                throw KeyCheck.duplicate(key, false);
              });
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, config().stagingFolder());
    }
  }

  private void requireVisible(
      RowPolicyCheck check, List<WrittenFile> files, TableLayout layout, QueryContext context)
      throws InterruptedException {
    if (check.filter().isEmpty()) {
      return;
    }
    List<String> named =
        layout.keyColumns().isEmpty()
            ? List.of(layout.schema().columns().getFirst().name())
            : layout.keyColumns();
    try (WriteEnginePool.Lease lease = engine.lease()) {
      DuckDBConnection connection = lease.connection();
      check.require(
          new CancellableSqlRunner(context, (rows, bytes, percent) -> {}),
          connection,
          files,
          named);
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, config().stagingFolder());
    }
  }

  /**
   * Commits, retrying on conflicts. Returns false, having added nothing, if the load was already
   * committed.
   */
  private boolean commitAppend(
      Table table,
      TableLayout layout,
      List<WrittenFile> files,
      LoadRecord record,
      QueryContext context,
      StagedWork work)
      throws InterruptedException {
    List<Types.NestedField> key = layout.keyColumns().stream().map(layout::column).toList();
    Expression range = KeyRange.of(files, key);
    List<Path> paths = files.stream().map(WrittenFile::path).toList();
    List<DataFile> published = List.of();
    RuntimeException conflict = null;
    try {
      for (int attempt = 0; attempt < config().commitAttemptsMax(); attempt++) {
        if (attempt > 0) {
          table.refresh();
          if (record.isCommitted(table)) {
            publisher.withdraw(published);
            return false;
          }
        }
        Snapshot base = table.currentSnapshot();
        requireKeysAbsent(table, base, range, layout, paths, context, work);
        if (published.isEmpty()) {
          published = publisher.publish(table, files, context.queryId(), work);
          paths = new ArrayList<>();
          for (DataFile file : published) {
            paths.add(stored.localPath(file.location(), work));
          }
        }
        List<DataFile> added = published;
        try {
          record.commit(
              table,
              context.queryId(),
              append -> {
                added.forEach(append::addFile);
                WriteId.of(context).recordIn(append, rowsOf(files));
                validate(append, base, record, key.isEmpty() ? null : range);
              });
          return true;
        } catch (CommitStateUnknownException unknown) {
          published = List.of();
          work.retainJournal();
          throw unknown;
        } catch (RuntimeException failure) {
          if (!CommitFailures.isConflict(failure)) {
            throw failure;
          }
          conflict = failure;
        }
      }
      throw conflict == null ? new IllegalStateException("no commit was attempted") : conflict;
    } catch (IOException failure) {
      withdraw(published, failure);
      throw SqlFailures.of(failure);
    } catch (RuntimeException failure) {
      withdraw(published, failure);
      throw CommitFailures.of(failure, "commit to " + table.name());
    } catch (InterruptedException cancelled) {
      withdraw(published, cancelled);
      throw cancelled;
    }
  }

  private static void validate(
      OverwriteFiles append,
      @Nullable Snapshot base,
      LoadRecord record,
      @Nullable Expression range) {
    if (range != null) {
      append.conflictDetectionFilter(range).validateNoConflictingData();
    }
    if (base != null && (range != null || record.id() != null)) {
      append.validateFromSnapshot(base.snapshotId());
    }
  }

  private void requireKeysAbsent(
      Table table,
      @Nullable Snapshot base,
      Expression range,
      TableLayout layout,
      List<Path> paths,
      QueryContext context,
      StagedWork work)
      throws IOException, InterruptedException {
    if (base == null || layout.keyColumns().isEmpty()) {
      return;
    }
    List<FileScanTask> overlapping = StoredFiles.plan(table, base.snapshotId(), range);
    if (overlapping.isEmpty()) {
      return;
    }
    List<Source> stored = this.stored.fetch(table, overlapping, work);
    List<Types.NestedField> key = layout.keyColumns().stream().map(layout::column).toList();
    try (WriteEnginePool.Lease lease = engine.lease()) {
      DuckDBConnection connection = lease.connection();
      KeyCheck.inBoth(
              new CancellableSqlRunner(context, (rows, bytes, percent) -> {}),
              connection,
              StoredFiles.writtenRelation(paths),
              StoredFiles.relation(table, stored, key, false),
              layout.keyColumns())
          .ifPresent(
              duplicate -> {
                throw KeyCheck.duplicate(duplicate, true);
              });
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, config().stagingFolder());
    }
  }

  /**
   * Runs a commit of files that are already in the object store. If the commit fails, the files are
   * deleted. If its outcome is unknown, they stay in the statement's journal, to be checked at the
   * next server start.
   */
  public void commitOrWithdraw(List<DataFile> published, StagedWork work, Runnable commit) {
    try {
      commit.run();
    } catch (CommitStateUnknownException unknown) {
      try {
        work.retainJournal();
      } catch (IOException failure) {
        unknown.addSuppressed(failure);
      }
      throw unknown;
    } catch (RuntimeException failure) {
      withdraw(published, failure);
      throw failure;
    }
  }

  /**
   * Deletes the files of a failed statement. During an object store outage they are left for
   * VACUUM.
   */
  void withdraw(List<DataFile> published, Exception cause) {
    if (CommitFailures.isStoreUnreachableFromCatalog(cause)) {
      return;
    }
    try {
      publisher.withdraw(published);
    } catch (IOException failure) {
      cause.addSuppressed(failure);
    }
  }
}
