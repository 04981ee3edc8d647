package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.TableRestorer;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.engine.write.maintenance.Vacuum;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.ReplicaGuard;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;

/** Runs the statements on snapshots, tags, files and dropped tables. Thread-safe. */
record MaintenanceStatements(
    CatalogProvider catalogs, TableAccess access, WriteServices data, DroppedTables dropped) {
  CommandOutput run(MaintenanceCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case MaintenanceCommand.Restore restore -> restore(restore, context, progress);
      case MaintenanceCommand.CreateTag create ->
          new TagStatements(catalogs, access).create(create, context);
      case MaintenanceCommand.DropTag drop ->
          new TagStatements(catalogs, access).drop(drop, context);
      case MaintenanceCommand.Undrop undrop -> {
        CommandOutput result = dropped.undrop(undrop, context, progress);
        access
            .find(TableAccess.qualified(undrop.table(), context), context)
            .ifPresent(
                table -> ReplicaGuard.release(catalogs, TableAccess.identifier(table), context));
        yield result;
      }
      case MaintenanceCommand.Purge purge -> dropped.purge(purge, context);
      case MaintenanceCommand.Optimize optimize -> optimize(optimize, context, progress);
      case MaintenanceCommand.Vacuum vacuum -> vacuum(vacuum, context);
    };
  }

  private CommandOutput restore(
      MaintenanceCommand.Restore restore, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation =
        access.require(restore.table(), RelationKind.TABLE, Privilege.SELECT, context);
    for (Privilege privilege : List.of(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE)) {
      TableAccess.requirePrivilege(relation, privilege, context.caller());
    }
    RowPolicyCheck.requireUnrestricted(relation);
    RowPolicyCheck.requireAllRows(relation, Privilege.DELETE);
    TableIdentifier name = TableAccess.identifier(relation);
    long snapshot =
        new TableRestorer(data.writer())
            .restore(
                RelationName.of(relation.getName()),
                VerifiedCommits.load(catalogs, name, context),
                pinOf(restore),
                context.caller().admin()
                    || relation.getPolicy().getPrivilegesList().contains(Privilege.ALTER),
                context,
                progress);
    return CommandOutput.status("table " + name + " restored to snapshot " + snapshot);
  }

  private static Pin pinOf(MaintenanceCommand.Restore restore) {
    try {
      return Pin.parse(restore.byTime(), restore.target());
    } catch (WeirException invalid) {
      throw new WeirException(
          invalid.code(),
          String.valueOf(invalid.getMessage()),
          "Write TO VERSION and an ID from SHOW SNAPSHOTS, or TO TIMESTAMP '2026-01-31 12:00:00'.",
          invalid);
    }
  }

  private CommandOutput optimize(
      MaintenanceCommand.Optimize optimize, QueryContext context, Progress progress)
      throws InterruptedException {
    Compaction.Outcome outcome = data.scheduled().compact(optimize, context, progress);
    return new CommandOutput()
        .add(outcome.removed(), outcome.added(), outcome.rows(), outcome.bytes());
  }

  private CommandOutput vacuum(MaintenanceCommand.Vacuum vacuum, QueryContext context) {
    CommandOutput result = new CommandOutput();
    for (Vacuum.Finding found :
        IcebergCatalogCalls.call("vacuum", () -> data.vacuum().run(vacuum, context))) {
      result.add(found.name(), found.orphans().size(), found.bytes(), found.skipped());
    }
    return result;
  }
}
