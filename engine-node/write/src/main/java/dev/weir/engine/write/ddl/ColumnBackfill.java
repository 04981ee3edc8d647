package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.WarningScope;
import dev.weir.engine.write.commit.ConstraintGuard;
import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.FileChanges;
import dev.weir.engine.write.file.KeyCheck;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.PartitionSplitter;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.DefaultExpressions;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.storage.iceberg.ConstraintRule;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.DataFileSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds a column and gives every existing row its default or a converted value, in one commit. The
 * data files are rewritten, because format version 2 has no default that other engines would apply
 * to old files. Single-use.
 */
public final class ColumnBackfill {
  /** Maximum number of data files that are read together. */
  private static final int BATCH_FILES_MAX = 1_000;

  /** The entries of the snapshot's summary by which COMMIT can repeat the backfill. */
  private static final String FIELD_ID = "weir.backfill.field-id";

  private static final String VALUE = "weir.backfill.value";

  private final WriteScope scope;
  private final String name;
  private final @Nullable String defaultSql;
  private final @Nullable ColumnConversion conversion;

  /** Begins a transaction in which the table has the column. */
  private final Function<Table, Transaction> withColumn;

  /**
   * The rewritten batches of files. A retry rewrites only those that a concurrent commit changed.
   */
  private final List<FileChanges> batches = new ArrayList<>();

  private ColumnBackfill(
      WriteScope scope,
      String name,
      @Nullable String defaultSql,
      @Nullable ColumnConversion conversion,
      Function<Table, Transaction> withColumn) {
    this.conversion = conversion;
    this.scope = scope;
    this.name = name;
    this.defaultSql = defaultSql;
    this.withColumn = withColumn;
  }

  /** Returns whether a backfill created the snapshot. */
  static boolean created(Snapshot snapshot) {
    return snapshot.summary().containsKey(FIELD_ID);
  }

  /** Repeats the backfill of a staged snapshot, unless its column was dropped again. */
  static void repeat(WriteScope scope, Snapshot staged) throws InterruptedException {
    Types.NestedField column =
        scope.table().schema().findField(Integer.parseInt(staged.summary().get(FIELD_ID)));
    if (column != null) {
      new ColumnBackfill(
              scope, column.name(), staged.summary().get(VALUE), null, Table::newTransaction)
          .run();
    }
  }

  /**
   * Adds a column that has a default, is NOT NULL, or both.
   *
   * @throws WeirException NULL_NOT_ALLOWED if it is NOT NULL and a row would have no value
   */
  public static void add(
      TableWriter writer,
      Table table,
      ColumnDefinition column,
      Type type,
      QueryContext context,
      Progress progress)
      throws InterruptedException {

    try (StagedWork work = writer.begin(context)) {
      WriteScope scope =
          new WriteScope(writer, table, context, work, new CancellableSqlRunner(context, progress));
      new ColumnBackfill(
              scope,
              column.name(),
              column.defaultSql(),
              null,
              base -> withColumn(base, column, type))
          .run(progress);
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "add the column " + column.name());
    }
  }

  static void convert(
      TableWriter writer,
      Table table,
      ColumnConversion conversion,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    String name = conversion.old().name();
    try (StagedWork work = writer.begin(context)) {
      WriteScope scope =
          new WriteScope(writer, table, context, work, new CancellableSqlRunner(context, progress));
      new ColumnBackfill(scope, name, null, conversion, conversion::begin).run(progress);
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "convert the column " + name);
    }
  }

  /** Runs the backfill, and reports the warnings that the new values cause. */
  private void run(Progress progress) throws InterruptedException {
    var unused =
        WarningScope.run(
            progress::warn,
            () -> {
              run();
              return this;
            });
  }

  private void run() throws InterruptedException {
    TableWriter writer = scope.writer();
    int schemaId = scope.table().schema().schemaId();
    var unused =
        writer.withdrawOnFailure(
            scope.work(),
            () -> FileChanges.of(batches).addedLocations(),
            () -> {
              // The bulk of the rows is rewritten first, while other writers can still commit.
              catchUp(scope.table(), withColumn.apply(scope.table()).table());
              return writer
                  .commits()
                  .commit(
                      scope.table(),
                      scope.context(),
                      pinned -> {
                        ConstraintGuard.requireSchema(pinned, schemaId);
                        Transaction change = withColumn.apply(pinned);
                        catchUp(pinned, change.table());
                        addSnapshot(pinned, change);
                        change.commitTransaction();
                        return true;
                      });
            });
  }

  private static Transaction withColumn(Table table, ColumnDefinition column, Type type) {
    Transaction change = table.newTransaction();
    UpdateSchema schema = change.updateSchema().allowIncompatibleChanges();
    (column.required()
            ? schema.addRequiredColumn(null, column.name(), type, column.comment())
            : schema.addColumn(null, column.name(), type, column.comment()))
        .commit();
    ColumnTypes.record(change, column.name(), LogicalType.declared(column.type()));
    String expression = column.defaultSql();
    if (expression != null) {
      change
          .updateProperties()
          .set(ColumnDefaults.property(change.table().schema().columns().getLast()), expression)
          .commit();
    }
    return change;
  }

  /** Even an empty table gets a snapshot, for the reason given in {@link NotNullChange}. */
  private void addSnapshot(Table pinned, Transaction change) {
    FileChanges changes = FileChanges.of(batches);
    Snapshot current = pinned.currentSnapshot();
    OverwriteFiles overwrite =
        change.newOverwrite().scanManifestsWith(ManifestExecutors.of(pinned));
    changes.added().forEach(overwrite::addFile);
    ConstraintRule.markVerified(pinned, overwrite);
    if (current != null) {
      overwrite.deleteFiles(
          DataFileSet.of(changes.removed().stream().map(LiveFile::file).toList()),
          StoredFiles.obsoleteDeletes(pinned, current, changes.removed()));
    }
    String fieldId = Integer.toString(change.table().schema().asStruct().field(name).fieldId());
    if (conversion != null) {
      overwrite.set(ConstraintGuard.CONVERTED, fieldId);
    } else if (scope.context().caller().inTransaction()) {
      overwrite.set(FIELD_ID, fieldId);
      if (defaultSql != null) {
        overwrite.set(VALUE, defaultSql);
      }
    }
    overwrite.commit();
  }

  /** Brings {@link #batches} up to date with the table's current snapshot. */
  private void catchUp(Table table, Table altered) throws InterruptedException {
    TableVersion now = TableVersion.of(table, table.currentSnapshot(), Expressions.alwaysTrue());
    Map<String, LiveFile> remaining = new LinkedHashMap<>(now.files());
    for (FileChanges batch : List.copyOf(batches)) {
      if (batch.removed().stream().allMatch(file -> file.hasSameRows(now.find(file.location())))) {
        batch.removed().forEach(file -> remaining.remove(file.location()));
      } else {
        scope.writer().publisher().withdrawQuietly(batch.addedLocations());
        batches.removeIf(each -> each == batch);
      }
    }
    TableLayout layout = TableLayout.of(altered).withRowLineage(table);
    Types.NestedField added = altered.schema().asStruct().field(name);
    String value =
        conversion != null
            ? conversion.value()
            : defaultSql == null
                ? "NULL"
                : DefaultExpressions.sql(
                    name, added.type(), layout.types().find(added), defaultSql);
    if (defaultSql == null
        && conversion == null
        && remaining.values().stream().anyMatch(file -> file.deletes().isEmpty())) {
      throw noValue();
    }
    List<LiveFile> files = new ArrayList<>();
    long bytes = 0;
    for (Iterator<LiveFile> each = remaining.values().iterator(); each.hasNext(); ) {
      files.add(each.next());
      bytes += files.getLast().file().fileSizeInBytes();
      if (!each.hasNext() || bytes >= layout.fileBytes() / 2 || files.size() == BATCH_FILES_MAX) {
        List<WrittenFile> written = rewrite(files, layout, added, value);
        WriteScope target = new WriteScope(scope.writer(), altered, scope.context(), scope.work());
        batches.add(
            new FileChanges(
                scope.writer().publisher().publish(target, written),
                List.of(),
                List.copyOf(files),
                List.of()));
        files.clear();
        bytes = 0;
      }
    }
  }

  private List<WrittenFile> rewrite(
      List<LiveFile> files, TableLayout layout, Types.NestedField added, String value)
      throws InterruptedException {
    List<Types.NestedField> stored =
        layout.schema().columns().stream()
            .flatMap(
                field ->
                    field.fieldId() != added.fieldId()
                        ? Stream.of(field)
                        : Stream.ofNullable(conversion).map(ColumnConversion::old))
            .toList();
    ColumnTypes inputs = conversion == null ? ColumnTypes.NONE : conversion.inputs();
    String select =
        layout.schema().columns().stream()
            .map(
                field ->
                    field.fieldId() == added.fieldId()
                        ? layout.types().encode(added, value) + " AS " + SqlText.name(field.name())
                        : inputs.asStored(field, SqlText.name(field.name()))
                            + " AS "
                            + SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    return scope.read(
        files,
        stored,
        (connection, rows) -> {
          List<WrittenFile> whole =
              DataFileWriter.write(
                  scope.run(),
                  connection,
                  "SELECT " + select + " FROM " + inputs.decodeRows(stored, rows.relation()),
                  layout,
                  scope.work().newPath("filled"));
          if (KeyCheck.columnWithNulls(whole, layout).filter(added::equals).isPresent()) {
            throw noValue();
          }
          return PartitionSplitter.split(
              scope.run(), connection, whole, layout, scope.work().newPath("partitions"));
        });
  }

  private WeirException noValue() {
    if (conversion != null) {
      return new WeirException(
          ErrorCode.NULL_NOT_ALLOWED,
          "the conversion yields NULL, but the column " + name + " is NOT NULL",
          "Change the USING clause, or run ALTER COLUMN … DROP NOT NULL first.");
    }
    return new WeirException(
        ErrorCode.NULL_NOT_ALLOWED,
        "the new column " + name + " cannot be NOT NULL: existing rows have no value for it",
        "Give the column a DEFAULT other than NULL, or remove NOT NULL from its definition.");
  }
}
