package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.TableCommand.ColumnDefinition;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.write.table.ConstraintDefinitions;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.types.IcebergTypeMapping;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.types.Types.StructType;

/**
 * Adds, drops or renames a field of a struct inside a column. No data file changes.
 *
 * @param parent the field whose type is the struct
 */
record FieldChange(Table table, NestedField parent) {
  static CommandOutput apply(Table table, ColumnCommand.ChangeField change) {
    NestedField column = ColumnStatements.requireColumn(table.schema(), change.parent().getFirst());
    if (table.properties().containsKey(ColumnDefaults.property(column))) {
      throw unsupported(
          "the default of the column " + column.name() + " depends on its fields",
          "Run ALTER COLUMN … DROP DEFAULT first.");
    }
    ConstraintDefinitions.requireUnconstrained(table, column.name());
    FieldChange fields = new FieldChange(table, findStruct(column, change.parent()));
    return switch (change.change()) {
      case ColumnCommand.AddColumn add -> fields.add(add.column(), add.ifNotExists());
      case ColumnCommand.DropColumn drop -> fields.drop(drop.column(), drop.ifExists());
      case ColumnCommand.RenameColumn rename -> fields.rename(rename.column(), rename.newName());
      default -> throw new IllegalArgumentException(change.kind() + " cannot change a field");
    };
  }

  private static NestedField findStruct(NestedField column, List<String> path) {
    NestedField field = column;
    for (String name : path.subList(1, path.size())) {
      if (!field.type().isNestedType()
          || (field.type().isMapType() && name.equalsIgnoreCase("key"))) {
        throw noStruct(path);
      }
      field = ColumnStatements.requireColumn(fieldsOf(field), name);
    }
    if (!field.type().isStructType()) {
      throw noStruct(path);
    }
    return field;
  }

  private static Schema fieldsOf(NestedField field) {
    return new Schema(field.type().asNestedType().fields());
  }

  private CommandOutput add(ColumnDefinition field, boolean ifNotExists) {
    if (ifNotExists && has(field.name())) {
      return CommandOutput.status("field " + field.name() + " already exists");
    }
    requireUnused(field.name());
    if (field.required() || field.defaultSql() != null) {
      throw unsupported(
          "a nested field cannot be added with NOT NULL or DEFAULT",
          "Add the field without them, and fill it with UPDATE.");
    }
    Type type = IcebergTypeMapping.declaredField(field.name(), field.type(), new AtomicInteger());
    return commit(
        field.name() + " added",
        update -> update.addColumn(pathOf(parent), field.name(), type, field.comment()));
  }

  private CommandOutput drop(String name, boolean ifExists) {
    if (ifExists && !has(name)) {
      return CommandOutput.status("field " + name + " does not exist");
    }
    NestedField field = ColumnStatements.requireColumn(fieldsOf(parent), name);
    var ids = TypeUtil.indexById(StructType.of(field)).keySet();
    if (parent.type().asStructType().fields().size() == 1
        || ids.stream().anyMatch(id -> ColumnStatements.isInLayout(table, id))) {
      throw unsupported(
          "cannot drop "
              + pathOf(field)
              + ": it is the only field of its struct, or part of the key, the sort order or the partitioning",
          "Drop the whole struct, or copy the table with CREATE TABLE … AS SELECT.");
    }
    return commit(name + " dropped", update -> update.deleteColumn(pathOf(field)));
  }

  private CommandOutput rename(String name, String newName) {
    NestedField field = ColumnStatements.requireColumn(fieldsOf(parent), name);
    if (!field.name().equalsIgnoreCase(newName)) {
      requireUnused(newName);
    }
    return commit(
        name + " renamed to " + newName, update -> update.renameColumn(pathOf(field), newName));
  }

  private CommandOutput commit(String outcome, UnaryOperator<UpdateSchema> change) {
    IcebergCatalogCalls.run(
        "change the fields of " + pathOf(parent),
        () -> change.apply(table.updateSchema()).commit());
    return CommandOutput.status("field " + outcome);
  }

  private boolean has(String name) {
    return ColumnStatements.findColumn(fieldsOf(parent), name).isPresent();
  }

  private void requireUnused(String name) {
    if (has(name)) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          pathOf(parent) + " already has a field " + name,
          "Choose another name.");
    }
  }

  private String pathOf(NestedField field) {
    return table.schema().findColumnName(field.fieldId());
  }

  private static WeirException noStruct(List<String> path) {
    return new WeirException(
        ErrorCode.TYPE_MISMATCH,
        String.join(".", path) + " is not a struct whose fields can be changed",
        "Write list.element.field for a list of structs, and map.value.field for a map.");
  }

  private static WeirException unsupported(String message, String hint) {
    return new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, message, hint);
  }
}
