package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.CommitLoop;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.storage.iceberg.ConstraintRule;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.function.Consumer;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.BaseTransaction;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchTableException;

/**
 * One attempt to replace a table. The files are written for a draft of the new definition, which is
 * staged again on the table's latest version for the commit. Iceberg's own retry would overwrite
 * the commits in between without a check. Not thread-safe.
 */
public final class TableReplacement {
  private final TableWriter writer;
  private final TableCreator creator;
  private final TableIdentifier name;
  private final Table existing;
  private final TableMetadata loaded;
  private final TableDefinition definition;
  private final QueryContext context;
  private final Table draft;

  /**
   * @param existing from {@link TableCreator#loadReplaced}, before the source was opened
   */
  public TableReplacement(
      TableWriter writer,
      TableCreator creator,
      TableIdentifier name,
      Table existing,
      TableDefinition definition,
      QueryContext context) {
    this.writer = writer;
    this.creator = creator;
    this.name = name;
    this.existing = existing;
    this.loaded = ((HasTableOperations) existing).operations().current();
    this.definition = definition.replacing(loaded.formatVersion());
    this.context = context;
    this.draft = IcebergCatalogCalls.call("replace the table " + name, () -> begin(false).table());
  }

  /** Returns the table as it will be, without rows. */
  public Table draft() {
    return draft;
  }

  /**
   * Replaces the table with the rows of {@code source}.
   *
   * @throws RowConflictException if the source read the table, and must run again
   */
  public WriteResult write(WriteSource source, LoadRecord record, Progress progress)
      throws InterruptedException {
    try {
      return writer.create(
          draft,
          (empty, commit) -> commit(source.isolation(), empty, commit, progress),
          source,
          record,
          context,
          progress);
    } catch (RuntimeException failure) {
      throw CommitFailures.ofWrite(failure, existing, source.isolation());
    }
  }

  /** Replaces the table with an empty one. */
  public void writeEmpty(Progress progress) throws InterruptedException {
    try {
      commit(Isolation.SNAPSHOT, true, Transaction::commitTransaction, progress);
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "replace the table " + name);
    }
  }

  private void commit(
      Isolation isolation, boolean empty, Consumer<Transaction> commit, Progress progress)
      throws InterruptedException {
    var unused =
        writer
            .commits()
            .commit(
                existing,
                this::refresh,
                context,
                latest -> {
                  Transaction replace = begin(isolation == Isolation.SERIALIZABLE && !empty);
                  TableMetadata base = ((BaseTransaction) replace).startMetadata();
                  boolean altered =
                      !base.uuid().equals(loaded.uuid())
                          || base.currentSchemaId() != loaded.currentSchemaId();
                  if ((altered && isolation == Isolation.SERIALIZABLE)
                      || !(empty || fitsDraft(replace.table()))) {
                    throw new RowConflictException("changed the table's definition");
                  }
                  isolation.validate(
                      loaded.currentSnapshot(),
                      new BaseTable(
                          new StaticTableOperations(base, existing.io()), existing.name()));
                  commit.accept(replace);
                  return true;
                });
    if (loaded.properties().containsKey(ConstraintRule.PROPERTY)
        && !draft.properties().containsKey(ConstraintRule.PROPERTY)) {
      progress.warn(
          WarningCode.SIDE_EFFECT.of(
              "The new table "
                  + name
                  + " lacks the CHECK and UNIQUE constraints of the old one. ALTER TABLE … ADD CONSTRAINT adds them."));
    }
    String version = loaded.properties().get(StreamOptions.VERSION_COLUMN);
    if (version != null
        && !draft.properties().containsKey(StreamOptions.VERSION_COLUMN)
        && !definition.resets().contains(StreamOptions.VERSION_COLUMN)) {
      progress.warn(WarningCode.SIDE_EFFECT.of(lostVersionColumn(name.toString(), version)));
    }
  }

  /** Returns the warning for a rebuilt table that has no version column any more. */
  public static String lostVersionColumn(String table, String column) {
    return "The new table %s lacks the version_column %s of the old one, so the streamed row that arrives last wins. ALTER TABLE … SET (version_column = …) sets one."
        .formatted(table, column);
  }

  private boolean fitsDraft(Table table) {
    return table.schema().sameSchema(draft.schema())
        && table.spec().equals(draft.spec())
        && table.sortOrder().equals(draft.sortOrder())
        && table.location().equals(draft.location());
  }

  private Transaction begin(boolean rebuild) {
    try {
      return creator.beginPinnedReplace(name, definition, rebuild, context);
    } catch (NoSuchTableException dropped) {
      throw dropped(name, dropped);
    }
  }

  private void refresh(Table table) {
    try {
      var unused = CommitLoop.refresh(((HasTableOperations) table).operations());
    } catch (NoSuchTableException dropped) {
      throw dropped(name, dropped);
    }
  }

  static WeirException dropped(TableIdentifier name, NoSuchTableException cause) {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        name + " was dropped or renamed while it was being replaced",
        "Nothing was written; try again.",
        cause);
  }
}
