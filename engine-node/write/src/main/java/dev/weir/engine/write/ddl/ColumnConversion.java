package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.table.ConstraintDefinitions;
import dev.weir.engine.write.table.DefaultExpressions;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.SqlText;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * A change of a column's type that rewrites its values. An Iceberg field can only be widened, so a
 * new field takes the name and the position of the old field. Immutable.
 *
 * @param value the validated expression that computes the new value from the old row
 * @param inputs the logical types with which the expression reads the old row
 */
public record ColumnConversion(
    NestedField old, Type type, @Nullable LogicalType logical, String value, ColumnTypes inputs) {
  /** Precedes the field ID in the table property that holds a column's tags. */
  private static final String TAGS = "weir.tags.";

  /**
   * Validates a conversion.
   *
   * @throws WeirException if the expression or the column's default does not fit the type
   */
  public static ColumnConversion of(
      Table table,
      NestedField old,
      Type type,
      @Nullable LogicalType logical,
      String expression,
      QueryContext context) {
    String defaultSql = table.properties().get(ColumnDefaults.property(old));
    if (defaultSql != null) {
      DefaultExpressions.require(old.name(), type, logical, defaultSql);
    }
    List<NestedField> columns = table.schema().columns();
    // A plain change to VARCHAR reads no logical type, so it also works on invalid stored values.
    boolean plain =
        logical == null && type.equals(old.type()) && expression.equals(SqlText.name(old.name()));
    ColumnTypes types = plain ? ColumnTypes.NONE : ColumnTypes.of(table);
    String value = DefaultExpressions.conversion(columns, types, type, expression);
    Stream<Type> inputs =
        columns.stream()
            .filter(column -> ColumnReferences.mentions(expression, column.name()))
            .map(NestedField::type);
    if (!context.request().timeZone().normalized().equals(ZoneOffset.UTC)
        && Stream.concat(Stream.of(type), inputs)
            .anyMatch(
                each -> TypeUtil.find(each, Types.TimestampType.withZone()::equals) != null)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a conversion from or to TIMESTAMPTZ runs in UTC, which is not the session's time zone",
          "Run it in a session in UTC, and name any other zone with USING … AT TIME ZONE.");
    }
    return new ColumnConversion(old, type, logical, value, types);
  }

  /** Rewrites every data file and changes the schema, in one commit. */
  public void run(TableWriter writer, Table table, QueryContext context, Progress progress)
      throws InterruptedException {
    ColumnBackfill.convert(writer, table, this, context, progress);
  }

  /** Begins a transaction in which the table has the new field. */
  Transaction begin(Table table) {
    String name = old.name();
    ConstraintDefinitions.requireUnconstrained(table, name);
    int position = table.schema().columns().indexOf(old);
    Transaction change = table.newTransaction();
    UpdateSchema replace = change.updateSchema().allowIncompatibleChanges().deleteColumn(name);
    (old.isRequired()
            ? replace.addRequiredColumn(null, name, type, old.doc())
            : replace.addColumn(null, name, type, old.doc()))
        .commit();
    NestedField added = change.table().schema().columns().getLast();
    NestedField next = change.table().schema().columns().get(position);
    if (next.fieldId() != added.fieldId()) {
      change.updateSchema().moveBefore(name, next.name()).commit();
    }
    UpdateProperties properties = change.updateProperties();
    Map.of(
            ColumnDefaults.property(old),
            ColumnDefaults.property(added),
            TAGS + old.fieldId(),
            TAGS + added.fieldId())
        .forEach(
            (from, to) -> {
              if (table.properties().containsKey(from)) {
                properties.remove(from).set(to, table.properties().get(from));
              }
            });
    StoredConstraints.toProperties(change.table().schema(), StoredConstraints.list(table))
        .forEach(properties::set);
    properties.commit();
    ColumnTypes.record(change, name, logical);
    return change;
  }
}
