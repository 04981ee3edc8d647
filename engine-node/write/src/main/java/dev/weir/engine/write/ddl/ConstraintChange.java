package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.ConstraintCheck;
import dev.weir.engine.write.file.KeyCheck;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.ConstraintDefinitions;
import dev.weir.engine.write.table.DynamicTableGuard;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.sql.TableConstraint;
import dev.weir.types.ColumnTypes;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.ReplaceSortOrder;
import org.apache.iceberg.SortDirection;
import org.apache.iceberg.SortField;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;

/**
 * Adds and drops the constraints of one table. The other writers of this process wait while the
 * rows are verified, and a commit of another process makes the verification start again.
 */
public record ConstraintChange(TableWriter writer, Table table, QueryContext context) {
  /** Stages a change for the latest state of the table. */
  @FunctionalInterface
  private interface Step {
    void stage(WriteScope scope, Transaction change) throws InterruptedException;
  }

  /**
   * Adds a constraint or index.
   *
   * @param name the table's unqualified name
   * @throws WeirException CHECK_VIOLATION or UNIQUE_VIOLATION if a row does not satisfy it
   */
  public void add(String name, TableConstraint declared) throws InterruptedException {
    commit(
        (scope, change) -> {
          List<TableConstraint> all =
              ConstraintDefinitions.add(
                  name,
                  table.schema(),
                  ColumnTypes.of(table),
                  StoredConstraints.list(table),
                  List.of(declared));
          if (declared.kind().isEnforced()) {
            new ConstraintCheck(scope, all.getLast()).require(listFiles());
          }
          StoredConstraints.replace(change, all);
        });
  }

  public void drop(String name) throws InterruptedException {
    commit(
        (scope, change) ->
            StoredConstraints.replace(
                change,
                StoredConstraints.list(table).stream()
                    .filter(each -> !each.name().equalsIgnoreCase(name))
                    .toList()));
  }

  /** Adds a primary key. Existing files keep their order, like the files of other engines. */
  public void addPrimaryKey(List<String> columns) throws InterruptedException {
    commit(
        (scope, change) -> {
          List<String> key = ConstraintDefinitions.exactNames(table.schema(), columns);
          requireKey(scope, key);
          UpdateSchema schema = change.updateSchema().allowIncompatibleChanges();
          key.forEach(schema::requireColumn);
          schema.setIdentifierFields(key).commit();
          sortBy(key, change.replaceSortOrder());
          // See NotNullChange for the purpose of the snapshot.
          change.newFastAppend().commit();
        });
  }

  private void requireKey(WriteScope scope, List<String> key) throws InterruptedException {
    if (!table.schema().identifierFieldIds().isEmpty()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table already has a primary key",
          "Add a UNIQUE constraint, or copy the table: CREATE TABLE … PRIMARY KEY (…) AS SELECT.");
    }
    List<LiveFile> files = listFiles();
    for (String name : key) {
      Types.NestedField column = table.schema().asStruct().field(name);
      TableDefinition.requireKeyType(
          name, column.type(), ColumnTypes.find(column, table.properties()));
      NotNullChange.requireNoNulls(scope, files, column);
    }
    Optional<DuplicateKey> found =
        new ConstraintCheck(scope, TableConstraint.of("", TableConstraint.Kind.UNIQUE, key))
            .findViolation(files);
    if (found.isPresent()) {
      throw KeyCheck.duplicate(found.get(), false);
    }
  }

  /** Writes find duplicate keys by their adjacency, so the key must lead the sort order. */
  private void sortBy(List<String> key, ReplaceSortOrder order) {
    key.forEach(order::asc);
    for (SortField field : table.sortOrder().fields()) {
      String column = table.schema().findColumnName(field.sourceId());
      if (field.transform().isIdentity() && !key.contains(column)) {
        var unused =
            field.direction() == SortDirection.ASC
                ? order.asc(column, field.nullOrder())
                : order.desc(column, field.nullOrder());
      }
    }
    order.commit();
  }

  private List<LiveFile> listFiles() {
    return writer.listFiles(table, Expressions.alwaysTrue());
  }

  private void commit(Step step) throws InterruptedException {
    DynamicTableGuard.check(table);
    try (StagedWork work = writer.begin(context)) {
      var unused =
          writer
              .commits()
              .commit(
                  table,
                  context,
                  pinned -> {
                    Transaction change = pinned.newTransaction();
                    step.stage(new WriteScope(writer, table, context, work), change);
                    change.commitTransaction();
                    return true;
                  });
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "change the constraints of " + table.name());
    }
  }
}
