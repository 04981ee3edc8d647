package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.expressions.Expressions;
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
   * snapshot, along with the transaction's load IDs. Other metadata changes are not replayed.
   *
   * @param target the table in its current state
   * @throws WeirException COMMIT_CONFLICT if a concurrent commit changed one of the same rows,
   *     PRIMARY_KEY_DUPLICATE if it added one of the same keys
   */
  public void rebase(Table target, TableMetadata base, TableMetadata staged, QueryContext context)
      throws InterruptedException {
    try (StagedWork work = writer.begin(context)) {
      Map<String, String> loads = new HashMap<>(staged.properties());
      loads
          .keySet()
          .removeIf(
              name -> !name.startsWith(LoadRecord.PREFIX) || base.properties().containsKey(name));
      if (loads.keySet().stream().anyMatch(target.properties()::containsKey)) {
        throw new RowConflictException("used the same load ID");
      }
      replay(
          new WriteScope(writer, target, context, work),
          asTable(base, target),
          asTable(staged, target));
      if (!loads.isEmpty()) {
        UpdateProperties update = target.updateProperties();
        loads.forEach(update::set);
        update.commit();
      }
    } catch (RowConflictException conflict) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "cannot commit the changes to " + target.name() + ": " + conflict.getMessage(),
          "The transaction was rolled back. Run it again from BEGIN.",
          conflict);
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "commit to " + target.name());
    }
  }

  /** Returns the priority of a COMMIT that runs within {@link #exclusively}. */
  public CommitPriority priority(List<Table> tables) {
    return writer.commits().priority(tables);
  }

  /** Runs a step while no other writer of this process commits to the tables. */
  public <T> T exclusively(List<UUID> tables, TableCreator.Step<T> step)
      throws InterruptedException {
    return writer.commits().exclusively(tables, step);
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
    new RowCommit(scope, pending)
        .commitStored(
            new FileChanges(
                added.stream().map(LiveFile::file).toList(),
                added.stream().flatMap(file -> file.deletes().stream()).toList(),
                List.of(),
                List.of()));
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
