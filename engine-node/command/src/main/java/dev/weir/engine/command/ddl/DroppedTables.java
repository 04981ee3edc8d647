package dev.weir.engine.command.ddl;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.DroppedTable;
import dev.weir.contracts.meta.v1.DroppedTableRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesResponse;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Runs UNDROP TABLE, PURGE TABLE and SHOW DROPPED TABLES. A dropped table is visible only to
 * administrators and to the user who dropped it: grants on its name may be meant for a later table.
 * Thread-safe.
 */
public final class DroppedTables {
  private final MetaServiceCalls meta;
  private final TableAccess access;

  public DroppedTables(MetaServiceCalls meta, TableAccess access) {
    this.meta = meta;
    this.access = access;
  }

  public CommandOutput show(ShowCommand.ShowDropped show, QueryContext context, Progress progress) {
    Predicate<String> nameFilter =
        show.like() == null ? name -> true : LikePattern.ofName(show.like());
    CommandOutput result = new CommandOutput();
    ListDroppedTablesResponse listed = list(null, context.caller());
    for (DroppedTable table : listed.getTablesList()) {
      RelationName name = RelationName.of(table.getName());
      if ((show.namespace() == null
              || name.namespace().equalsIgnoreCase(show.namespace().toString()))
          && nameFilter.test(name.name())) {
        result.add(
            name.namespace(),
            name.name(),
            Instant.ofEpochMilli(table.getDroppedEpochMillis()).toString(),
            Ids.name(table.getUserId()),
            Instant.ofEpochMilli(table.getExpiresEpochMillis()).toString());
      }
    }
    if (listed.getTruncated()) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              "Only the "
                  + listed.getTablesCount()
                  + " most recently dropped tables were searched. UNDROP TABLE also finds older ones."));
    }
    return result;
  }

  CommandOutput undrop(MaintenanceCommand.Undrop undrop, QueryContext context, Progress progress) {
    DroppedTable table = require(undrop.table(), context).getFirst();
    TableIdentifier name = identifier(table);
    access.requireCreate(name.namespace(), context);
    // The meta service compares names exactly, whereas SQL ignores case.
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "another table or view is now named " + TableAccess.identifier(existing.get()),
          "Rename it with ALTER TABLE … RENAME TO, then UNDROP TABLE again.");
    }
    List<String> skipped =
        meta.call(stub -> stub.undropTable(request(table, context))).getSkippedRolesList();
    if (!skipped.isEmpty()) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              (context.caller().admin()
                      ? "The grants of the roles " + String.join(", ", skipped)
                      : "Some grants")
                  + " on "
                  + name
                  + " were not restored, because those roles were dropped or changed. Check SHOW GRANTS."));
    }
    return CommandOutput.status(
        "table "
            + name
            + " undropped, as it was at "
            + Instant.ofEpochMilli(table.getDroppedEpochMillis()));
  }

  CommandOutput purge(MaintenanceCommand.Purge purge, QueryContext context) {
    List<DroppedTable> tables = require(purge.table(), context);
    for (DroppedTable table : tables) {
      var unused = meta.call(stub -> stub.purgeDroppedTable(request(table, context)));
    }
    return CommandOutput.status(
        tables.size()
            + (tables.size() == 1 ? " dropped table" : " dropped tables")
            + " named "
            + identifier(tables.getFirst())
            + " purged");
  }

  /** Returns the dropped tables of a name, newest first. Exact matches hide other spellings. */
  private List<DroppedTable> require(TableIdentifier written, QueryContext context) {
    TableIdentifier name = TableAccess.qualified(written, context);
    List<DroppedTable> tables = list(name, context.caller()).getTablesList();
    if (tables.isEmpty()) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "no dropped table named "
              + name
              + " is retained"
              + (context.caller().admin() ? "" : " for you"),
          "Run SHOW DROPPED TABLES. A table is retained for its snapshot retention, and only an administrator or the user who dropped it can see it.");
    }
    List<DroppedTable> exact =
        tables.stream().filter(table -> identifier(table).equals(name)).toList();
    return exact.isEmpty() ? tables : exact;
  }

  private ListDroppedTablesResponse list(@Nullable TableIdentifier name, Caller caller) {
    if (!caller.limitedBy().isEmpty()) {
      // The caller acts for several users, and only one of them dropped a table.
      return ListDroppedTablesResponse.getDefaultInstance();
    }
    ListDroppedTablesRequest.Builder request =
        ListDroppedTablesRequest.newBuilder()
            .setTenant(caller.tenant())
            .setUserId(caller.admin() ? "" : caller.id());
    if (name != null) {
      request.setName(TableAccess.toProto(name));
    }
    return meta.call(stub -> stub.listDroppedTables(request.build()));
  }

  private static DroppedTableRequest request(DroppedTable table, QueryContext context) {
    return DroppedTableRequest.newBuilder()
        .setTenant(context.caller().tenant())
        .setUuid(table.getUuid())
        .build();
  }

  private static TableIdentifier identifier(DroppedTable table) {
    return TableAccess.identifier(Relation.newBuilder().setName(table.getName()).build());
  }
}
