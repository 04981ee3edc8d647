package dev.weir.engine.command;

import dev.weir.contracts.meta.ForeignEntries;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.command.ddl.DdlFormatter;
import dev.weir.engine.command.ddl.DynamicTableHandler;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import dev.weir.storage.iceberg.LiveRows;
import dev.weir.storage.iceberg.Replication;
import dev.weir.storage.iceberg.SnapshotTags;
import dev.weir.types.ColumnTypes;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.View;

/** Describes a table or view: its columns, CREATE statement, snapshots and files. Thread-safe. */
record TableDescriptions(
    CatalogProvider catalogs,
    TableAccess access,
    ClusterDirectory clusters,
    DynamicTableHandler dynamicTables,
    SessionOpener sessions) {

  CommandOutput columns(TableIdentifier name, QueryContext context) {
    Relation relation = access.relation(name, context);
    Table table = relation.getKind() == RelationKind.VIEW ? null : table(relation, context);
    Schema schema;
    Map<String, String> properties;
    if (table == null) {
      View view = view(relation, context);
      schema = view.schema();
      properties = view.properties();
    } else {
      schema = table.schema();
      properties = table.properties();
    }
    ColumnDefaults defaults =
        table == null ? ColumnDefaults.NONE : ColumnDefaults.of(schema, table.properties());
    CommandOutput result = new CommandOutput();
    for (Types.NestedField field : schema.columns()) {
      result.add(
          field.name(),
          ColumnTypes.name(field, properties),
          field.isOptional(),
          schema.identifierFieldIds().contains(field.fieldId()),
          field.doc(),
          defaults.describe(field));
    }
    return result;
  }

  CommandOutput createStatement(TableIdentifier name, QueryContext context) {
    Relation relation = access.relation(name, context);
    TableAccess.requirePrivilege(relation, Privilege.SELECT, context.caller());
    TableIdentifier exact = TableAccess.identifier(relation);
    String text =
        relation.getKind() == RelationKind.VIEW
            ? DdlFormatter.view(exact, view(relation, context))
            : dynamicTables
                .findCreateStatement(relation)
                .orElseGet(() -> DdlFormatter.table(exact, table(relation, context)));
    return new CommandOutput().add(exact.toString(), text);
  }

  CommandOutput createStatement(Namespace namespace, QueryContext context) {
    var found = access.requireNamespace(namespace, context);
    Namespace exact = TableAccess.namespace(found);
    return new CommandOutput()
        .add(exact.toString(), DdlFormatter.namespace(exact, found.getComment()));
  }

  CommandOutput snapshots(TableIdentifier name, QueryContext context) {
    Table table = history(name, context);
    CommandOutput result = new CommandOutput();
    boolean filtered = access.relation(name, context).getPolicy().getRowFiltersCount() > 0;
    for (Snapshot snapshot : table.snapshots()) {
      Map<String, String> summary = Objects.requireNonNullElse(snapshot.summary(), Map.of());
      result.add(
          snapshot.snapshotId(),
          snapshot.parentId(),
          Instant.ofEpochMilli(snapshot.timestampMillis()).toString(),
          snapshot.operation(),
          filtered ? null : number(summary, SnapshotSummary.ADDED_RECORDS_PROP),
          filtered ? null : LiveRows.deleted(snapshot),
          filtered ? null : LiveRows.total(snapshot),
          number(summary, SnapshotSummary.ADDED_FILES_PROP),
          number(summary, SnapshotSummary.TOTAL_DATA_FILES_PROP),
          snapshot.equals(table.currentSnapshot()));
    }
    return result;
  }

  CommandOutput refs(ShowCommand.ShowRefs show, QueryContext context) {
    Table table = history(show.table(), context);
    CommandOutput result = new CommandOutput();
    for (String name : new TreeSet<>(table.refs().keySet())) {
      if (table.refs().get(name).isBranch() == show.branches()) {
        Snapshot snapshot = table.snapshot(name);
        result.add(
            name,
            snapshot.snapshotId(),
            Instant.ofEpochMilli(snapshot.timestampMillis()).toString(),
            SnapshotTags.expiry(table, name).map(Instant::toString).orElse(null));
      }
    }
    return result;
  }

  /** Loads a table that has snapshots: one of Weir's, or one of a foreign Iceberg catalog. */
  private Table history(TableIdentifier name, QueryContext context) {
    Relation found = access.find(name, context).orElse(null);
    if (found != null
        && found.getKind() == RelationKind.VIEW
        && view(found, context).properties().containsKey(ForeignEntries.SETTINGS)) {
      TableIdentifier exact = TableAccess.identifier(found);
      String query = "SELECT 1 FROM " + SqlText.table(exact.namespace().levels(), exact.name());
      for (ResolvedTable table : sessions.resolve(context, sessions.parse(query)).tables()) {
        ForeignTable foreign = table.foreign();
        if (foreign != null && foreign.files() == null) {
          return new BaseTable(
              new StaticTableOperations(foreign.metadata(), foreign.storage().io()),
              exact.toString());
        }
      }
    }
    return table(access.require(name, RelationKind.TABLE, Privilege.SELECT, context), context);
  }

  private static long number(Map<String, String> summary, String key) {
    return Long.parseLong(summary.getOrDefault(key, "0"));
  }

  CommandOutput files(ShowCommand.ShowFiles show, QueryContext context) {
    Relation relation = access.require(show.table(), RelationKind.TABLE, Privilege.SELECT, context);
    Table table = table(relation, context);
    FileListing listing = new FileListing(table, relation.getPolicy(), context.caller());
    return show.partitions()
        ? listing.partitions(
            clusters.owners(
                context.request().cluster(),
                relation.getUuid(),
                Replication.of(table.properties())))
        : listing.files();
  }

  private Table table(Relation relation, QueryContext context) {
    TableIdentifier name = TableAccess.identifier(relation);
    return catalogs.loadTable(name, context.caller());
  }

  private View view(Relation relation, QueryContext context) {
    TableIdentifier name = TableAccess.identifier(relation);
    return IcebergCatalogCalls.call(
        "load the view " + name, () -> catalogs.views(context.caller(), name).loadView(name));
  }
}
