package dev.weir.engine.write.apply;

import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.write.commit.TombstoneHistory;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.file.FileChanges;
import dev.weir.engine.write.file.RowCommit;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.CommitBase;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.storage.iceberg.StreamStateFiles;
import dev.weir.types.ColumnTypes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.expressions.Expressions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits the files and the properties of a prepared change set together. Used once. */
final class ChangeCommit {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeCommit.class);

  /**
   * The interval between deletions of superseded state files, and their minimum age. They are not
   * deleted at once, because a backup may be copying them.
   */
  private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(15);

  private final WriteScope scope;
  private final ObjectStore store;
  private final ChangeSet changes;
  private final PreparedChanges prepared;

  /** The metadata that the changes were prepared for. */
  private final TableMetadata base;

  private final StreamStateFiles before;
  private final long nowMillis;

  ChangeCommit(
      WriteScope scope,
      ObjectStore store,
      ChangeSet changes,
      PreparedChanges prepared,
      long nowMillis) {
    this.scope = scope;
    this.store = store;
    this.changes = changes;
    this.prepared = prepared;
    this.base = metadata(scope.table());
    this.before = StreamStateFiles.of(base.properties());
    this.nowMillis = nowMillis;
  }

  /**
   * @return false, having written nothing, if the set is stale
   * @throws RowConflictException if the set must be prepared again
   */
  boolean commit() throws InterruptedException {
    List<String> stateFiles =
        prepared.stateFiles().keySet().stream()
            .map(file -> file.location(base.location()))
            .toList();
    boolean committed =
        scope
            .writer()
            .withdrawOnFailure(
                scope.work(),
                () -> stateFiles,
                () -> {
                  publishStateFiles();
                  return new RowCommit(scope, prepared.pending())
                      .commit(prepared.files(), false, this::isStale, this::commit);
                });
    if (committed) {
      deleteObsoleteStateFiles();
    } else {
      scope.writer().publisher().withdrawQuietly(stateFiles);
    }
    return committed;
  }

  // They are not in the journal, because the sweep at startup knows only the files of snapshots.
  private void publishStateFiles() {
    try {
      for (Map.Entry<StreamStateFiles.Entry, Path> file : prepared.stateFiles().entrySet()) {
        String key = store.keyOf(file.getKey().location(base.location()));
        store.moveFile(key, file.getValue(), PutCondition.IF_ABSENT);
      }
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  private boolean isStale(Table pinned) {
    if (!changes.appliesTo(pinned.properties())) {
      return true;
    }
    if (!assumptions(metadata(pinned)).equals(assumptions(base))) {
      throw new RowConflictException("changed the table's definition or its tombstones");
    }
    if (addsTombstones() && metadata(pinned).lastSequenceNumber() != base.lastSequenceNumber()) {
      throw new RowConflictException("took the sequence number of the new tombstones");
    }
    return false;
  }

  private boolean addsTombstones() {
    return !before.tombstones().containsAll(prepared.state().tombstones());
  }

  /** Returns everything apart from the stored rows that the prepared changes depend on. */
  private static List<Object> assumptions(TableMetadata table) {
    return List.of(
        table.currentSchemaId(),
        table.location(),
        ColumnDefaults.of(table.schema(), table.properties()),
        ColumnTypes.of(table.schema(), table.properties()),
        Stream.of(
                StreamOptions.VERSION_COLUMN,
                TombstoneHistory.PROPERTY,
                StreamStateFiles.PROPERTY,
                RejectedRows.COUNT_PROPERTY)
            .map(table.properties()::get)
            .toList());
  }

  private void commit(Table pinned, FileChanges changed) {
    FileChanges files = changed;
    if (prepared.truncates()) {
      var all = scope.version(pinned.currentSnapshot(), Expressions.alwaysTrue()).all();
      files = new FileChanges(changed.added(), List.of(), all, List.of());
    }
    // New tombstones need a snapshot, by which RESTORE TABLE can undo them.
    if (files.equals(FileChanges.NONE) && !addsTombstones()) {
      commitProperties(pinned, updates());
      return;
    }
    Transaction transaction = pinned.newTransaction();
    SnapshotUpdate<?> snapshot = files.toUpdate(transaction.table(), false);
    new WriteId(null).recordIn(snapshot, prepared.result().rowsWritten());
    snapshot.set(StreamOptions.STREAMED, "true");
    snapshot.commit();
    update(transaction.updateProperties(), pinned, updates());
    transaction.commitTransaction();
  }

  /** Commits property updates on top of exactly the pinned metadata, unless they change nothing. */
  static void commitProperties(Table pinned, Map<String, Optional<String>> updates) {
    if (!updates.entrySet().stream()
        .allMatch(
            each ->
                Objects.equals(
                    each.getValue().orElse(null), pinned.properties().get(each.getKey())))) {
      update(pinned.updateProperties(), pinned, updates);
    }
  }

  private static void update(
      UpdateProperties update, Table pinned, Map<String, Optional<String>> values) {
    values.forEach(
        (name, value) ->
            value.ifPresentOrElse(text -> update.set(name, text), () -> update.remove(name)));
    update.set(CommitBase.PROPERTY, CommitBase.of(metadata(pinned))).commit();
  }

  private Map<String, Optional<String>> updates() {
    Map<String, Optional<String>> updates = new HashMap<>(changes.updates());
    if (!after().equals(before)) {
      updates.put(StreamStateFiles.PROPERTY, Optional.of(after().toJson()));
    }
    long rejected = prepared.result().rejectedRows();
    if (rejected > 0) {
      updates.put(
          RejectedRows.COUNT_PROPERTY,
          Optional.of(Long.toString(RejectedRows.count(base.properties()) + rejected)));
    }
    return updates;
  }

  private StreamStateFiles after() {
    StreamStateFiles state = prepared.state();
    return isSweepDue()
        ? new StreamStateFiles(
            state.tombstoneColumns(), state.tombstones(), state.rejectedRows(), nowMillis)
        : state;
  }

  private boolean isSweepDue() {
    return !prepared.state().equals(StreamStateFiles.NONE)
        && nowMillis - before.sweptEpochMillis() >= SWEEP_INTERVAL.toMillis();
  }

  /**
   * Deletes expired files, and unreferenced files if a sweep is due. The commit has then changed
   * the state, so no other attempt that published an older file can still commit.
   */
  private void deleteObsoleteStateFiles() {
    scope
        .writer()
        .publisher()
        .withdrawQuietly(
            before
                .entries()
                .filter(file -> file.expires() <= nowMillis)
                .map(file -> file.location(base.location()))
                .toList());
    if (!isSweepDue()) {
      return;
    }
    Instant cutoff = Instant.ofEpochMilli(nowMillis).minus(SWEEP_INTERVAL);
    try {
      store.delete(
          after().findObsolete(store, base.location(), cutoff).stream()
              .map(ObjectInfo::key)
              .toList());
    } catch (IOException | UncheckedIOException failure) {
      LOG.warn("cannot delete superseded state files: table=" + changes.table(), failure);
    }
  }

  private static TableMetadata metadata(Table table) {
    return ((HasTableOperations) table).operations().current();
  }
}
