package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.ConstraintGuard;
import dev.weir.engine.write.commit.RowState;
import dev.weir.engine.write.file.ConstraintCheck;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.NullSearch;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import dev.weir.storage.iceberg.CommitBase;
import dev.weir.storage.iceberg.RowExpiration;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;

/**
 * Makes an earlier snapshot the table's current one, as Iceberg's rollback does. No file is
 * written, all snapshots remain, and dropped columns, load IDs and tombstones return with the rows.
 * Thread-safe.
 */
public final class TableRestorer {
  private static final String COPY_HINT =
      "Nothing was changed. To get those rows with their old definition, use CREATE TABLE … AS SELECT * FROM … AT (VERSION => %d).";

  private final TableWriter writer;

  public TableRestorer(TableWriter writer) {
    this.writer = writer;
  }

  /**
   * Restores the table and returns the ID of the snapshot.
   *
   * @param mayAlter whether the caller may bring back dropped columns
   * @throws WeirException VALUE_ERROR if there is no such snapshot; NULL_NOT_ALLOWED or
   *     TYPE_MISMATCH if its rows do not fit the present definition
   */
  public long restore(
      RelationName name,
      Table table,
      Pin pin,
      boolean mayAlter,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    try (StagedWork work = writer.begin(context)) {
      int schemaId = table.schema().schemaId();
      Snapshot target = pin.snapshotOf(name, ((HasTableOperations) table).operations().current());
      Schema then = SnapshotUtil.schemaFor(table, target.snapshotId());
      requireCompatible(table, then, target);
      Schema before = table.schema();
      Schema restored =
          mayAlter && !isPresent(pin, table) ? RestoredColumns.of(before, then) : before;
      requireNoNulls(new WriteScope(writer, table, context, work), restored, then, target);
      long id =
          writer
              .commits()
              .commit(
                  table,
                  context,
                  pinned -> {
                    ConstraintGuard.requireSchema(pinned, schemaId);
                    // The snapshot may have expired in the meantime.
                    TableMetadata now = ((HasTableOperations) pinned).operations().current();
                    long present =
                        new Pin(target.snapshotId(), null).snapshotOf(name, now).snapshotId();
                    requireConstraints(
                        new WriteScope(writer, table, context, work), restored, target);
                    commit(((HasTableOperations) pinned).operations(), restored, target);
                    return present;
                  });
      warn(
          progress,
          missing(restored, then),
          "did not exist in that snapshot, so the restored rows have NULL there");
      warn(
          progress,
          missing(then, restored),
          "were dropped after that snapshot and are not restored"
              + (mayAlter ? "" : " without the ALTER privilege"));
      warn(
          progress, missing(restored, before), "were dropped after that snapshot and are restored");
      return id;
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "restore the table " + name);
    }
  }

  /** A drop adds no snapshot, so a time after it still selects a snapshot that has the column. */
  private static boolean isPresent(Pin pin, Table table) {
    return pin.epochMillis() != null
        && pin.epochMillis()
            >= ((HasTableOperations) table).operations().current().lastUpdatedMillis();
  }

  private static void commit(TableOperations table, Schema columns, Snapshot target) {
    TableMetadata now = table.current();
    TableMetadata.Builder builder =
        TableMetadata.buildFrom(now)
            .setBranchSnapshot(target.snapshotId(), SnapshotRef.MAIN_BRANCH);
    Map<String, String> properties = RowState.at(now, target.sequenceNumber());
    if (!columns.sameSchema(now.schema())) {
      requireSettingsFit(now, columns, target);
      builder.setCurrentSchema(columns, now.lastColumnId());
    }
    TableMetadata next = builder.build().replaceProperties(properties);
    if (!next.changes().isEmpty()) {
      properties.put(CommitBase.PROPERTY, CommitBase.of(now));
      table.commit(now, next.replaceProperties(properties));
    }
  }

  private static void requireSettingsFit(TableMetadata table, Schema columns, Snapshot target) {
    if (table.spec().fields().stream()
            .anyMatch(field -> columns.findField(field.sourceId()) == null)
        || table.sortOrder().fields().stream()
            .anyMatch(field -> columns.findField(field.sourceId()) == null)) {
      throw incompatible("a column of the partitioning or sort order did not exist", target);
    }
    var unused = StreamOptions.versionColumn(columns, table.properties());
    var unusedRetention = RowExpiration.of(columns, table.properties());
  }

  /** CREATE OR REPLACE keeps the snapshots, but can change the key, types and partitioning. */
  private static void requireCompatible(Table table, Schema then, Snapshot target) {
    Schema now = table.schema();
    if (!now.identifierFieldIds().isEmpty()
        && !now.identifierFieldIds().equals(then.identifierFieldIds())) {
      throw incompatible("the table had another primary key", target);
    }
    ColumnTypes former = ColumnTypeHistory.at(target, then, table.properties());
    ColumnTypes present = ColumnTypes.of(then, table.properties());
    if (!then.columns().stream()
        .allMatch(column -> fits(former.find(column), present.find(column)))) {
      throw incompatible("a column had another type", target);
    }
    for (Types.NestedField field : TypeUtil.indexById(now.asStruct()).values()) {
      Type before = then.findType(field.fieldId());
      Type type = field.type();
      if (before != null
          && !(type.isPrimitiveType()
              ? TypeUtil.isPromotionAllowed(before, type.asPrimitiveType())
              : type.typeId() == before.typeId())) {
        throw incompatible(
            "the column " + now.findColumnName(field.fieldId()) + " was " + SqlTypeNames.of(before),
            target);
      }
    }
    for (ManifestFile manifest : target.allManifests(table.io())) {
      PartitionSpec spec = table.specs().get(manifest.partitionSpecId());
      if (spec == null
          || spec.fields().stream().anyMatch(field -> now.findField(field.sourceId()) == null)) {
        throw incompatible("the table was partitioned by a column that it no longer has", target);
      }
    }
  }

  private static boolean fits(@Nullable LogicalType former, @Nullable LogicalType present) {
    return Objects.equals(former, present) || (former != null && former.isExtendedBy(present));
  }

  private static WeirException incompatible(String difference, Snapshot target) {
    return new WeirException(
        ErrorCode.TYPE_MISMATCH,
        "cannot restore the snapshot " + target.snapshotId() + ": at that time " + difference,
        COPY_HINT.formatted(target.snapshotId()));
  }

  private static void requireNoNulls(
      WriteScope scope, Schema restored, Schema then, Snapshot target) throws InterruptedException {
    List<Types.NestedField> columns =
        restored.columns().stream()
            .filter(column -> column.isRequired() && !isRequired(then.findField(column.fieldId())))
            .toList();
    if (columns.isEmpty()) {
      return;
    }
    List<LiveFile> files = TableVersion.of(scope.table(), target, Expressions.alwaysTrue()).all();
    for (Types.NestedField column : columns) {
      if (NullSearch.finds(scope, files, column)) {
        throw new WeirException(
            ErrorCode.NULL_NOT_ALLOWED,
            "cannot restore the snapshot "
                + target.snapshotId()
                + ": a row in it has no value in "
                + column.name()
                + ", which is now NOT NULL",
            "Nothing was changed. Run ALTER TABLE … ALTER COLUMN "
                + SqlText.readable(column.name())
                + " DROP NOT NULL first.");
      }
    }
  }

  /** The message has no values, because a policy may hide them from the caller. */
  private static void requireConstraints(WriteScope scope, Schema restored, Snapshot target)
      throws InterruptedException {
    Table table = scope.table();
    List<TableConstraint> constraints =
        StoredConstraints.listEnforced(table.schema(), table.properties());
    if (!constraints.equals(StoredConstraints.listEnforced(restored, table.properties()))) {
      throw incompatible("the columns of a constraint were different", target);
    }
    for (TableConstraint constraint : constraints) {
      List<LiveFile> files = TableVersion.of(table, target, Expressions.alwaysTrue()).all();
      if (new ConstraintCheck(scope, constraint).findViolation(files).isPresent()) {
        throw new WeirException(
            constraint.kind().isUnique() ? ErrorCode.UNIQUE_VIOLATION : ErrorCode.CHECK_VIOLATION,
            "cannot restore the snapshot "
                + target.snapshotId()
                + ": its rows violate the constraint "
                + constraint.name(),
            "Nothing was changed. Run ALTER TABLE … DROP CONSTRAINT first.");
      }
    }
  }

  private static boolean isRequired(Types.@Nullable NestedField column) {
    return column != null && column.isRequired();
  }

  /** Returns the names of the columns of {@code schema} that {@code other} lacks. */
  private static List<String> missing(Schema schema, Schema other) {
    return schema.columns().stream()
        .filter(column -> other.findField(column.fieldId()) == null)
        .map(Types.NestedField::name)
        .toList();
  }

  private static void warn(Progress progress, List<String> columns, String fact) {
    if (!columns.isEmpty()) {
      progress.warn(
          WarningCode.SIDE_EFFECT.of(
              "These columns " + fact + ": " + String.join(", ", columns) + "."));
    }
  }
}
