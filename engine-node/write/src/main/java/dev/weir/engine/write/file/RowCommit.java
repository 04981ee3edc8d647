package dev.weir.engine.write.file;

import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.table.Isolation;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;

/**
 * Commits one write. Its {@link Isolation} decides which concurrent commits conflict with it. If it
 * fails, the files that it put in the store are deleted. Not thread-safe.
 */
public final class RowCommit {
  private final WriteScope scope;
  private final RowRemover remover;
  private final Isolation isolation;
  private PendingRows pending;
  private List<DataFile> published = List.of();

  public RowCommit(WriteScope scope, PendingRows pending) {
    this(scope, pending, Isolation.SNAPSHOT);
  }

  public RowCommit(WriteScope scope, PendingRows pending, Isolation isolation) {
    this.isolation = isolation;
    this.scope = scope;
    this.remover = new RowRemover(scope);
    this.pending = pending;
  }

  /**
   * Commits the removal together with new rows.
   *
   * @param rows the row count that the statement returns
   * @return false, having written nothing, if the load was already committed
   * @throws RowConflictException if the statement must run again
   */
  public boolean commit(List<WrittenFile> files, long rows, LoadRecord record)
      throws InterruptedException {
    // A rewritten file would make COMMIT treat all of its rows as changed by the transaction.
    return commit(
        files,
        !scope.context().caller().inTransaction(),
        record::isCommitted,
        (pinned, changes) ->
            record.commit(
                pinned,
                scope.context().queryId(),
                table -> {
                  SnapshotUpdate<?> update = changes.toUpdate(table, false);
                  WriteId.of(scope.context()).recordIn(update, rows);
                  isolation.recordIn(update, scope.context());
                  update.commit();
                }));
  }

  /**
   * Commits the removal together with new rows, through a step that can add other updates.
   *
   * @param rewrites whether data files with many deleted rows may be rewritten
   * @param isObsolete tests whether the write must not be committed to the pinned table
   * @param commit commits the changes to the pinned table
   * @return false, having written nothing, if the write is obsolete
   * @throws RowConflictException if the write must run again
   */
  public boolean commit(
      List<WrittenFile> files,
      boolean rewrites,
      Predicate<Table> isObsolete,
      BiConsumer<Table, FileChanges> commit)
      throws InterruptedException {
    return scope
        .writer()
        .withdrawOnFailure(
            scope.work(),
            this::written,
            () -> {
              published = scope.writer().publisher().publish(scope, files);
              AddedRows added =
                  new AddedRows(
                      scope,
                      published.stream().map(file -> new LiveFile(file, List.of())).toList());
              // The bulk of the rows is verified while other writers can still commit.
              added.verify(pending);
              var unused =
                  remover.remove(
                      pending.removed(),
                      pending.version(),
                      rewrites ? RowRemover.Rewrites.ALL : RowRemover.Rewrites.NONE);

              boolean committed =
                  scope
                      .writer()
                      .commits()
                      .commit(
                          scope.table(),
                          scope.context(),
                          pinned -> {
                            if (isObsolete.test(pinned)) {
                              return false;
                            }
                            commit.accept(
                                pinned,
                                rebased(
                                    added,
                                    rewrites
                                        ? RowRemover.Rewrites.SMALL
                                        : RowRemover.Rewrites.NONE));
                            return true;
                          });
              if (!committed) {
                scope.writer().publisher().withdrawQuietly(written());
              }
              return committed;
            });
  }

  /** Commits the removal together with files that are already stored and are never deleted here. */
  public void commitStored(List<LiveFile> files) throws InterruptedException {
    AddedRows added = new AddedRows(scope, files);
    scope
        .writer()
        .withdrawOnFailure(
            scope.work(),
            this::written,
            () ->
                scope
                    .writer()
                    .commits()
                    .commit(
                        scope.table(),
                        scope.context(),
                        pinned -> {
                          rebased(added, RowRemover.Rewrites.SMALL)
                              .toUpdate(pinned, false)
                              .commit();
                          return true;
                        }));
  }

  private FileChanges rebased(AddedRows added, RowRemover.Rewrites rewrites)
      throws InterruptedException {
    isolation.validate(pending.version().snapshot(), scope.table());
    pending = pending.rebase(scope);
    added.verify(pending);
    return FileChanges.of(
        List.of(added.toChanges(), remover.remove(pending.removed(), pending.version(), rewrites)));
  }

  private List<String> written() {
    return Stream.concat(
            published.stream().map(DataFile::location), remover.changes().addedLocations().stream())
        .toList();
  }
}
