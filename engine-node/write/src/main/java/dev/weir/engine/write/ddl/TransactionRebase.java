package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.analyzer.refresh.RowHistory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.CommitPriority;
import dev.weir.engine.write.commit.ConstraintGuard;
import dev.weir.engine.write.commit.StagedAlterations;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.NullSearch;
import dev.weir.engine.write.file.PendingRows;
import dev.weir.engine.write.file.RowCommit;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.RowPositions;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.engine.write.table.WriteStep;
import dev.weir.storage.iceberg.LoadHistory;
import dev.weir.storage.iceberg.MetadataFiles;
import dev.weir.storage.iceberg.ThinnedHistory;
import dev.weir.types.ColumnTypes;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Replays the net row changes of a transaction onto a table that other writers have changed since
 * the transaction first used it. Thread-safe.
 */
public final class TransactionRebase {
  private final TableWriter writer;

  public TransactionRebase(TableWriter writer) {
    this.writer = writer;
  }

  /**
   * Commits the difference between {@code base} and {@code staged} to {@code target}, as one
   * snapshot, along with the transaction's load IDs and {@link StagedAlterations}.
   *
   * @param target the table in its current state
   * @param sameRows whether {@code target} still has the rows of {@code base}
   * @throws WeirException COMMIT_CONFLICT if a concurrent commit changed one of the same rows,
   *     PRIMARY_KEY_DUPLICATE if it added one of the same keys
   */
  public void rebase(
      Table target,
      TableMetadata base,
      TableMetadata staged,
      boolean sameRows,
      QueryContext context)
      throws InterruptedException {
    try (StagedWork work = writer.begin(context)) {
      Map<String, String> loads = LoadHistory.recordedSince(base, staged.properties());
      Set<String> altered = listAltered(staged);
      // An altered ID was truncated, which must not remove the record of a concurrent load.
      if (loads.keySet().stream()
              .anyMatch(id -> target.properties().containsKey(id) && !altered.contains(id))
          || !Collections.disjoint(
              altered, LoadHistory.recordedSince(base, target.properties()).keySet())) {
        throw new RowConflictException("used the same load ID");
      }
      merge(new WriteScope(writer, target, context, work), base, staged, sameRows);
      if (!loads.isEmpty()) {
        UpdateProperties update = target.updateProperties();
        loads.forEach((name, value) -> update.set(name, LoadHistory.startingNow(value, target)));
        update.commit();
      }
    } catch (RowConflictException conflict) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "cannot commit the changes to " + target.name() + ": " + conflict.getMessage(),
          "The transaction was rolled back. Run it again from BEGIN.",
          conflict);
    } catch (RuntimeException failure) {
      // The replayed files can hold masked values, and hidden rows that a backfill has copied.
      throw CommitFailures.of(
          HiddenValues.removeFrom(failure, column -> !context.caller().admin()),
          "commit to " + target.name());
    }
  }

  /** Returns the priority of a COMMIT that runs within {@link #exclusively}. */
  public CommitPriority priority(List<Table> tables) {
    return writer.commits().priority(tables);
  }

  /** Runs a step while no other writer of this process commits to the tables. */
  public <T> T exclusively(List<UUID> tables, WriteStep<T> step) throws InterruptedException {
    return writer.commits().exclusively(tables, step);
  }

  private static void merge(
      WriteScope scope, TableMetadata base, TableMetadata staged, boolean sameRows)
      throws InterruptedException {
    Table target = scope.table();
    List<Snapshot> own =
        ThinnedHistory.ancestors(staged).stream()
            .takeWhile(snapshot -> snapshot.snapshotId() != RowHistory.idOf(base.currentSnapshot()))
            .toList();
    if (own.stream().anyMatch(each -> each.summary().containsKey(ConstraintGuard.CONVERTED))) {
      throw new RowConflictException("changed the table while the transaction converted a column");
    }
    // A logical type can change without a new schema, which is a conflict before the rebase.
    if (!ColumnTypes.of(base.schema(), base.properties()).equals(ColumnTypes.of(target))) {
      throw new RowConflictException("changed the type of a column");
    }
    if (!ColumnTypes.of(base.schema(), staged.properties()).equals(ColumnTypes.of(target))
        && MetadataFiles.mayHaveLaterDefinition(base)
        && !target.io().newInputFile(base.metadataFileLocation()).exists()) {
      throw new RowConflictException("changed the type of a column");
    }
    List<Snapshot> backfills = own.reversed().stream().filter(ColumnBackfill::created).toList();
    List<Snapshot> writes =
        own.stream().filter(snapshot -> snapshot.summary().containsKey(WriteId.ROWS)).toList();
    // An update beside a change of columns migrates values, and has missed the concurrent rows.
    boolean migrates =
        !hasSameColumns(base.schema(), staged.schema())
            && writes.stream()
                .anyMatch(
                    write ->
                        !backfills.isEmpty() || !DataOperations.APPEND.equals(write.operation()));
    if (!sameRows && (migrates || own.stream().anyMatch(Isolation::isSerializable))) {
      throw new RowConflictException("changed the rows that the transaction read");
    }
    boolean constrains = changesConstraints(base, staged);
    if (constrains && !sameRows) {
      throw new RowConflictException(
          "changed the table while the transaction changed its constraints");
    }
    TableOperations operations = ((HasTableOperations) target).operations();
    long liveSequence = operations.current().lastSequenceNumber();
    StagedAlterations.of(staged.properties())
        .ifPresent(
            altered ->
                operations.commit(
                    operations.current(), altered.applyTo(operations.current(), base, staged)));
    if (writes.isEmpty() && !backfills.isEmpty()) {
      for (Snapshot backfill : backfills) {
        ColumnBackfill.repeat(scope, backfill);
      }
    } else {
      replay(scope, asTable(base, target), asTable(staged, target));
    }
    requireNoNulls(scope, base.schema());
    boolean needsSnapshot =
        operations.current().lastSequenceNumber() == liveSequence
            && StagedAlterations.of(staged.properties())
                .filter(StagedAlterations::needsSnapshot)
                .isPresent();
    if (constrains || needsSnapshot) {
      // See StoredConstraints.replace for why a constraint needs a snapshot.
      target.newFastAppend().commit();
    }
  }

  private static boolean changesConstraints(TableMetadata base, TableMetadata staged) {
    return !base.schema().identifierFieldIds().equals(staged.schema().identifierFieldIds())
        || !Collections.disjoint(listAltered(staged), StoredConstraints.PROPERTIES);
  }

  private static Set<String> listAltered(TableMetadata staged) {
    return StagedAlterations.of(staged.properties())
        .map(StagedAlterations::properties)
        .orElse(Set.of());
  }

  private static boolean hasSameColumns(Schema before, Schema after) {
    return before.idToName().keySet().equals(after.idToName().keySet());
  }

  /** Checks the concurrent rows against the columns that the transaction made NOT NULL. */
  private static void requireNoNulls(WriteScope scope, Schema before) throws InterruptedException {
    Table table = scope.table();
    for (Types.NestedField column : table.schema().columns()) {
      Types.NestedField former = before.findField(column.fieldId());
      if (column.isRequired() && (former == null || former.isOptional())) {
        if (NullSearch.finds(
            scope,
            TableVersion.of(table, table.currentSnapshot(), Expressions.alwaysTrue()).all(),
            column)) {
          throw new RowConflictException("added a row without a value in " + column.name());
        }
        // See NotNullChange for the purpose of the snapshot.
        table.newFastAppend().commit();
      }
    }
  }

  private static Table asTable(TableMetadata metadata, Table target) {
    return new BaseTable(new StaticTableOperations(metadata, target.io()), target.name());
  }

  private static void replay(WriteScope scope, Table base, Table staged)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(staged);
    TableVersion before = TableVersion.of(base, base.currentSnapshot(), Expressions.alwaysTrue());
    TableVersion after =
        TableVersion.of(staged, staged.currentSnapshot(), Expressions.alwaysTrue());
    RowLocator locator = new RowLocator(scope, layout);
    List<LiveFile> added = after.addedSince(before);
    Map<String, LiveFile> common = new LinkedHashMap<>(after.files());
    common.keySet().retainAll(before.files().keySet());
    boolean undeleted =
        !locator.removedBetween(new TableVersion(after.snapshot(), common), before).isEmpty();
    if (undeleted
        || added.stream().anyMatch(file -> file.ownDeletes().size() < file.deletes().size())) {
      throw new RowConflictException(
          "changed the table while the transaction restored an earlier snapshot");
    }
    RowPositions removed = locator.removedBetween(before, after);
    if (added.isEmpty() && removed.isEmpty()) {
      return;
    }
    PendingRows pending =
        new PendingRows(
            layout,
            Expressions.alwaysTrue(),
            before,
            removed,
            newKeys(scope, layout, added),
            PendingRows.OnNewKey.FAIL);
    new RowCommit(scope, pending).commitStored(added);
  }

  private static @Nullable String newKeys(
      WriteScope scope, TableLayout layout, List<LiveFile> added) throws InterruptedException {
    List<String> key = layout.keyColumns();
    if (key.isEmpty() || added.isEmpty()) {
      return null;
    }
    Path keys =
        scope.read(
            added,
            key.stream().map(layout::column).toList(),
            (connection, rows) ->
                scope.stage(
                    connection, "SELECT " + RowLocator.asKeys(key) + " FROM " + rows.relation()));
    return StoredFiles.writtenRelation(List.of(keys));
  }
}
