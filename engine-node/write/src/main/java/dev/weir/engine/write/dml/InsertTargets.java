package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.file.KeyRange;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.file.StagedWork;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.DynamicTableGuard;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.ConstraintRule;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;

/** Resolves the {@link InsertTarget} of a statement. Thread-safe. */
public record InsertTargets(TableWriter writer, CatalogProvider catalogs, TableAccess access) {
  private static final Pattern RANDOM_DEFAULT =
      Pattern.compile("(?i)\\(*(uuid|uuidv4|uuidv7|gen_random_uuid)\\(\\)\\)*");

  /**
   * Makes the checks of an execution that do not depend on its values.
   *
   * @throws WeirException if every execution of the statement would fail, or if they cannot be
   *     merged
   */
  public InsertTarget load(DataCommand.Insert insert, QueryContext context) {
    Relation relation =
        access.require(insert.table(), RelationKind.TABLE, Privilege.INSERT, context);
    TableIdentifier name = TableAccess.identifier(relation);
    Table table = VerifiedCommits.load(catalogs, name, context);
    DynamicTableGuard.check(table);
    TableLayout layout = TableLayout.of(table);
    List<String> given = InsertColumns.of(insert, layout);
    DataCommand.Conflict conflict = insert.conflict();
    List<DataCommand.Assignment> assignments =
        conflict == null ? List.of() : conflict.assignments();
    if (conflict != null || insert.orReplace()) {
      RowPolicyCheck.requireUnrestricted(relation);
      RowReplacement.requireKey(layout);
    }
    if (insert.orReplace() || !assignments.isEmpty()) {
      TableAccess.requirePrivilege(relation, Privilege.UPDATE, context.caller());
    }
    if (conflict != null) {
      TableAccess.requirePrivilege(relation, Privilege.SELECT, context.caller());
      ConflictTargets.of(insert, table).requireBatchable();
      UpsertStatement.requireValid(insert, conflict, layout);
      var unused = ChangeStatement.values(assignments, layout);
    }
    List<InsertTarget.Column> omitted =
        layout.schema().columns().stream()
            .filter(field -> !given.contains(field.name()))
            .map(field -> column(field.name(), layout))
            .toList();
    boolean generatedKey =
        layout.keyColumns().stream()
            .filter(column -> !given.contains(column))
            .map(layout::column)
            .anyMatch(
                field ->
                    layout.defaults().findIdentity(field).isPresent()
                        || RANDOM_DEFAULT.matcher(layout.defaultSql(field)).matches());
    return new InsertTarget(
        table.uuid().toString(),
        columns(given, layout),
        columns(assignments.stream().map(DataCommand.Assignment::column).toList(), layout),
        generatedKey ? List.of() : columns(layout.keyColumns(), layout),
        relation.getPolicy().getRowFiltersCount() == 0
            && relation.getPolicy().getColumnMasksCount() == 0
            && !table.properties().containsKey(ConstraintRule.PROPERTY)
            && omitted.stream().allMatch(column -> column.hasDefault() || !column.required()),
        keys -> findStored(table, layout, keys, restarted(context)));
  }

  /** Lists a table's columns; none if it is missing, which the statement itself then reports. */
  public List<ResultColumn> listColumns(TableIdentifier name, QueryContext context) {
    Optional<Relation> relation =
        access.find(name, context).filter(found -> found.getKind() == RelationKind.TABLE);
    if (relation.isEmpty()) {
      return List.of();
    }
    Table table = catalogs.loadTable(TableAccess.identifier(relation.get()), context.caller());
    return table.schema().columns().stream()
        .map(
            field ->
                new ResultColumn(
                    field.name(), ColumnTypes.name(field, table.properties()), field.isOptional()))
        .toList();
  }

  private static List<InsertTarget.Column> columns(List<String> names, TableLayout layout) {
    return names.stream().map(name -> column(name, layout)).toList();
  }

  private static InsertTarget.Column column(String name, TableLayout layout) {
    Types.NestedField field = layout.column(name);
    LogicalType logical = layout.types().find(field);
    return new InsertTarget.Column(
        field.name(),
        layout.types().engineName(field),
        field.isRequired(),
        !layout.defaultSql(field).matches("(?i)\\(*NULL\\)*"),
        logical == null ? null : logical.sized());
  }

  /** Gives a later search the whole timeout of the statement. */
  private static QueryContext restarted(QueryContext context) {
    Instant now = Instant.now();
    Duration timeout = Duration.between(context.submitted(), context.deadline());
    return new QueryContext(context.queryId(), context.request(), now, now.plus(timeout));
  }

  private BitSet findStored(
      Table table, TableLayout layout, List<List<String>> keys, QueryContext context) {
    if (keys.isEmpty() || table.currentSnapshot() == null) {
      return new BitSet();
    }
    List<LiveFile> files = writer.listFiles(table, KeyRange.ofValues(keys, layout));
    if (files.isEmpty()) {
      return new BitSet();
    }
    try (StagedWork work = writer.begin(context)) {
      return new RowLocator(new WriteScope(writer, table, context, work), layout)
          .findStored(files, keys);
    } catch (InterruptedException interrupted) {
      throw WeirException.interrupted("the statement was interrupted", interrupted);
    }
  }
}
