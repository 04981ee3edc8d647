package dev.weir.engine.write.maintenance;

import dev.weir.engine.write.file.FileChanges;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.RowPositions;
import dev.weir.engine.write.file.RowRemover;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;

/**
 * Replaces a group of data files with their compacted copies, and carries over the changes that
 * other writers made to the group in the meantime. Not thread-safe.
 */
final class CompactionCommit {
  private final WriteScope scope;
  private final TableLayout layout;
  private final TableVersion sources;
  private final TableVersion copies;
  private final List<DataFile> added;
  private final RowRemover remover;

  /** The source files as of the last attempt. */
  private TableVersion seen;

  /** The rows of the copies that are no longer live in {@link #seen}. */
  private RowPositions stale = RowPositions.NONE;

  /**
   * @param sources the files as they were read
   * @param added published files with exactly the live rows of {@code sources}
   */
  CompactionCommit(WriteScope scope, List<LiveFile> sources, List<DataFile> added) {
    this.scope = scope;
    this.layout = TableLayout.of(scope.table());
    this.sources = versionOf(sources.stream());
    this.copies = versionOf(added.stream().map(file -> new LiveFile(file, List.of())));
    this.added = added;
    this.remover = new RowRemover(scope);
    this.seen = this.sources;
  }

  private static TableVersion versionOf(Stream<LiveFile> files) {
    return new TableVersion(
        null, files.collect(Collectors.toMap(LiveFile::location, file -> file)));
  }

  /** Returns false, and deletes the copies, if the changes of other writers made them useless. */
  boolean commit() throws InterruptedException {
    TableWriter writer = scope.writer();
    boolean committed =
        writer.withdrawOnFailure(
            scope.work(),
            this::written,
            () -> writer.commits().commit(scope.table(), scope.context(), this::attempt));
    if (!committed) {
      writer.publisher().withdrawQuietly(written());
    }
    return committed;
  }

  private boolean attempt(Table pinned) throws InterruptedException {
    TableVersion all = TableVersion.of(pinned, pinned.currentSnapshot(), Expressions.alwaysTrue());
    TableVersion now =
        versionOf(sources.files().keySet().stream().map(all::find).filter(Objects::nonNull));
    if (now.files().isEmpty() || !carryOver(now)) {
      return false;
    }
    FileChanges removal = remover.remove(stale, copies, RowRemover.Rewrites.NONE);
    Set<String> emptied =
        removal.removed().stream().map(LiveFile::location).collect(Collectors.toSet());
    new FileChanges(
            added.stream().filter(file -> !emptied.contains(file.location())).toList(),
            removal.addedDeletes(),
            List.copyOf(now.files().values()),
            List.of())
        .toUpdate(pinned, true)
        .commit();
    scope.writer().publisher().withdrawQuietly(List.copyOf(emptied));
    return true;
  }

  /**
   * Finds the copied rows that have left the source files: those that were deleted, and those that
   * a statement moved when it rewrote a file. Returns false if they cannot be carried over.
   */
  private boolean carryOver(TableVersion now) throws InterruptedException {
    if (now.files().size() == seen.files().size() && now.changedSince(seen).isEmpty()) {
      return true;
    }
    RowLocator locator = new RowLocator(scope, layout);
    // RESTORE can bring back rows that the copies lack.
    if (RowRemover.isCopyOnWrite(scope.table())
        || !locator.removedBetween(now, sources).isEmpty()) {
      return false;
    }
    RowPositions removed = locator.removedBetween(sources, now);
    stale =
        removed.isEmpty()
            ? removed
            : locator.findCopied(removed, sources, List.copyOf(copies.files().values()));
    seen = now;
    return stale.rows() == removed.rows();
  }

  private List<String> written() {
    return Stream.concat(
            added.stream().map(DataFile::location), remover.changes().addedLocations().stream())
        .toList();
  }
}
