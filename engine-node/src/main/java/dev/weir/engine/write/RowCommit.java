package dev.weir.engine.write;

import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.SnapshotUpdate;

/**
 * Commits one write. Concurrent commits conflict with it only if they touch the same rows. If it
 * fails, the files that it put in the store are deleted. Not thread-safe.
 */
final class RowCommit {
  private final WriteScope scope;
  private final RowRemover remover;
  private PendingRows pending;
  private List<DataFile> published = List.of();

  RowCommit(WriteScope scope, PendingRows pending) {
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
  boolean commit(List<WrittenFile> files, long rows, LoadRecord record)
      throws InterruptedException {
    // A rewritten file would make COMMIT treat all of its rows as changed by the transaction.
    boolean deferred = scope.context().caller().inTransaction();
    return scope
        .writer()
        .withdrawOnFailure(
            scope.work(),
            this::written,
            () -> {
              published = scope.writer().publisher().publish(scope, files);
              var unused =
                  remover.remove(
                      pending.removed(),
                      pending.version(),
                      deferred ? RowRemover.Rewrites.NONE : RowRemover.Rewrites.ALL);
              FileChanges added = new FileChanges(published, List.of(), List.of(), List.of());
              boolean committed =
                  scope
                      .writer()
                      .commits()
                      .commit(
                          scope.table(),
                          scope.context(),
                          pinned -> {
                            if (record.isCommitted(pinned)) {
                              return false;
                            }
                            FileChanges changes =
                                rebased(
                                    added,
                                    deferred
                                        ? RowRemover.Rewrites.NONE
                                        : RowRemover.Rewrites.SMALL);
                            record.commit(
                                pinned,
                                scope.context().queryId(),
                                table -> {
                                  SnapshotUpdate<?> update = changes.toUpdate(table, false);
                                  WriteId.of(scope.context()).recordIn(update, rows);
                                  update.commit();
                                });
                            return true;
                          });
              if (!committed) {
                scope.writer().publisher().withdrawQuietly(written());
              }
              return committed;
            });
  }

  /** Commits the removal together with files that are already stored and are never deleted here. */
  void commitStored(FileChanges added) throws InterruptedException {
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

  private FileChanges rebased(FileChanges added, RowRemover.Rewrites rewrites)
      throws InterruptedException {
    pending = pending.rebase(scope);
    return FileChanges.of(
        List.of(added, remover.remove(pending.removed(), pending.version(), rewrites)));
  }

  private List<String> written() {
    return Stream.concat(
            published.stream().map(DataFile::location), remover.changes().addedLocations().stream())
        .toList();
  }
}
