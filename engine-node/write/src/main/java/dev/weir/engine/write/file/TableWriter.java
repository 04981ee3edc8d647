package dev.weir.engine.write.file;

import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.CommitLoop;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.StagingArea;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.DynamicTableGuard;
import dev.weir.engine.write.table.IdentityCounters;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.engine.write.table.WriteStep;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.expressions.Expression;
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
  private final CommitLoop commits;
  private final IdentityCounters counters;

  public TableWriter(
      WriteEnginePool engine,
      StagingArea staging,
      ObjectStore store,
      SessionOpener sessions,
      IdentityCounters counters) {
    this.counters = counters;
    this.engine = engine;
    this.staging = staging;
    this.stored = new StoredFiles(store, sessions);
    this.publisher = new FilePublisher(store);
    this.commits = new CommitLoop(engine.config().commitAttemptsMax());
  }

  public CommitLoop commits() {
    return commits;
  }

  IdentityCounters counters() {
    return counters;
  }

  StoredFiles stored() {
    return stored;
  }

  public RowStager stager() {
    return new RowStager(this);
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

  /** Lists the current data files that may contain rows in {@code range}. */
  public List<LiveFile> listFiles(Table table, Expression range) {
    return stored.version(table, table.currentSnapshot(), range).all();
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
    DynamicTableGuard.check(table);
    TableLayout layout = TableLayout.of(table);
    try (StagedWork work = begin(context)) {
      RowStager.Completion identities =
          (query, run, connection) ->
              GeneratedValues.addTo(
                  query,
                  "true",
                  layout,
                  new WriteScope(this, table, context, work, run),
                  connection);
      List<WrittenFile> files = stager().write(source, layout, identities, work, context, progress);
      stager().requireVisible(check, files, layout, context);
      if (files.isEmpty()) {
        record.commitWithoutRows(table, context.queryId());
        return WriteResult.EMPTY;
      }
      WriteScope scope = new WriteScope(this, table, context, work);
      Expression range = KeyRange.ofKeys(files, layout);
      PendingRows pending =
          new PendingRows(
              layout,
              range,
              scope.version(table.currentSnapshot(), range),
              RowPositions.NONE,
              retainKeys(files, layout, work),
              PendingRows.OnNewKey.FAIL);
      pending.requireNewKeysAbsent(scope);
      return new RowCommit(scope, pending, source.isolation()).commit(files, rowsOf(files), record)
          ? WriteResult.of(rowsOf(files), files)
          : WriteResult.EMPTY;
    } catch (RuntimeException failure) {
      throw CommitFailures.ofWrite(
          HiddenValues.removeFrom(failure, check::isMasked), table, source.isolation());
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
    return create(
        creation.table(),
        (empty, commit) -> commit.accept(creation),
        source,
        record,
        context,
        progress);
  }

  /** Supplies the transaction that defines a table, once the table's files are written. */
  @FunctionalInterface
  public interface Definition {
    /**
     * @param commit adds the files to a transaction and commits it
     */
    void commit(boolean empty, Consumer<Transaction> commit) throws InterruptedException;
  }

  /** Writes the rows of {@code source} for an uncommitted table. */
  public WriteResult create(
      Table table,
      Definition definition,
      WriteSource source,
      LoadRecord record,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    try (StagedWork work = begin(context)) {
      List<WrittenFile> files = stager().write(source, layout, work, context, progress);
      List<DataFile> published =
          publisher.publish(new WriteScope(this, table, context, work), files);
      return withdrawOnFailure(
          work,
          () -> published.stream().map(DataFile::location).toList(),
          () -> {
            definition.commit(
                published.isEmpty(),
                creation -> {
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
          });
    }
  }

  public static long rowsOf(List<WrittenFile> files) {
    return files.stream().mapToLong(WrittenFile::rows).sum();
  }

  /**
   * Returns a relation with the primary keys of staged files, which stays readable after the files
   * are published. Returns null if there are no keys.
   */
  public static @Nullable String retainKeys(
      List<WrittenFile> files, TableLayout layout, StagedWork work) {
    if (layout.keyColumns().isEmpty() || files.isEmpty()) {
      return null;
    }
    List<Path> links = files.stream().map(file -> work.retain(file.path())).toList();
    return "(SELECT "
        + RowLocator.asKeys(layout.keyColumns())
        + " FROM "
        + StoredFiles.writtenRelation(links)
        + ")";
  }

  /**
   * Runs a step that commits files in the object store. If it fails, the files are deleted, except
   * during an object store outage, when they are left for VACUUM. If its outcome is unknown, they
   * stay in the statement's journal, to be checked at the next server start.
   *
   * @param locations supplies the files that have been published so far
   */
  public <T> T withdrawOnFailure(
      StagedWork work, Supplier<List<String>> locations, WriteStep<T> commit)
      throws InterruptedException {
    try {
      return commit.run();
    } catch (CommitStateUnknownException unknown) {
      try {
        work.retainJournal();
      } catch (IOException failure) {
        unknown.addSuppressed(failure);
      }
      throw unknown;
    } catch (RuntimeException | InterruptedException failure) {
      if (!CommitFailures.isStoreUnreachableFromCatalog(failure)) {
        publisher.withdrawQuietly(locations.get());
      }
      throw failure;
    }
  }
}
