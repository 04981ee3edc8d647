package dev.weir.engine.command.ddl;

import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.ddl.ColumnConversion;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.table.ConstraintDefinitions;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TypeWidening;
import dev.weir.sql.SqlText;
import dev.weir.types.ColumnTypes;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.LogicalType;
import dev.weir.types.SqlTypeNames;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * One ALTER COLUMN … TYPE, which widens a field, changes only its logical type, or rewrites its
 * values. Single-use.
 */
final class TypeChange {
  private final Relation relation;
  private final Table table;
  private final ColumnCommand.SetType statement;
  private final Types.NestedField field;
  private final Type stored;
  private final @Nullable LogicalType before;
  private final @Nullable LogicalType after;

  /**
   * @param relation the table, on which the caller has ALTER
   */
  TypeChange(Relation relation, Table table, ColumnCommand.SetType statement) {
    this.relation = relation;
    this.table = table;
    this.statement = statement;
    this.field = ColumnStatements.requireColumn(table.schema(), statement.column());
    this.stored = IcebergTypeMapping.declared(field.name(), statement.type(), new AtomicInteger());
    this.before = ColumnTypes.of(table).find(field);
    this.after = LogicalType.declared(statement.type());
  }

  CommandOutput run(TableWriter writer, QueryContext context, Progress progress)
      throws InterruptedException {
    if (statement.using() != null
        || !(Objects.equals(before, after) || promotesSmallint())
        || TypeWidening.needsCast(field, statement.type())) {
      convert(writer, context, progress);
    } else if (after == null) {
      widen();
    }
    return CommandOutput.status(
        "column "
            + field.name()
            + " is "
            + (after == null ? SqlTypeNames.of(stored) : after.name()));
  }

  /** A logical type lapses with its stored type, so the promotion alone lifts the range. */
  private boolean promotesSmallint() {
    return before != null
        && before.storage().typeId() == Type.TypeID.INTEGER
        && stored.typeId() == Type.TypeID.LONG;
  }

  private void convert(TableWriter writer, QueryContext context, Progress progress)
      throws InterruptedException {
    ColumnStatements.requireUnrestricted(relation, "convert its columns");
    boolean retainsValues =
        statement.using() == null && before != null && before.widensTo(stored, after);
    // A rewrite closes the table to the policies on the column, whose meaning may change with its
    // type.
    if (retainsValues
        && (before.isExtendedBy(after) || ColumnStatements.isInLayout(table, field.fieldId()))) {
      changeLogicalType();
      return;
    }
    // A copy of the stored strings neither changes a value nor quotes it in an error.
    if (!retainsValues || after != null) {
      TableAccess.requirePrivilege(relation, Privilege.UPDATE, context.caller());
      TableAccess.requirePrivilege(relation, Privilege.SELECT, context.caller());
      RowPolicyCheck.requireAllRows(relation, Privilege.UPDATE);
    }
    String value = Objects.requireNonNullElse(statement.using(), SqlText.name(field.name()));
    ColumnConversion.of(
            table,
            ColumnStatements.requireDroppable(table, field.name(), "convert"),
            stored,
            after,
            value,
            context)
        .run(writer, table, context, progress);
  }

  private void changeLogicalType() {
    if (Objects.requireNonNull(before).sized() == null) {
      // A condition can depend on the labels: two different enums are compared as strings.
      ConstraintDefinitions.requireUnchecked(table, field.name());
    }
    commit(
        () -> {
          Transaction change = table.newTransaction();
          ColumnTypeHistory.change(change, field, after);
          // The catalog detects concurrent commits by their snapshots, not by their properties.
          change.newFastAppend().commit();
          change.commitTransaction();
        });
  }

  private void widen() {
    Map<Integer, Type.PrimitiveType> widened = TypeWidening.plan(field, statement.type());
    if (widened.containsValue(Types.DoubleType.get())) {
      // A FLOAT such as 0.1 does not equal the DOUBLE of that name.
      ConstraintDefinitions.requireUnconstrained(table, field.name());
    }
    Schema schema = table.schema();
    commit(
        () -> {
          UpdateSchema update = table.updateSchema();
          widened.forEach((id, type) -> update.updateColumn(schema.findColumnName(id), type));
          update.commit();
        });
  }

  private void commit(Runnable change) {
    IcebergCatalogCalls.run("change the type of the column " + field.name(), change);
  }
}
