package dev.weir.engine.command;

import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns a statement that redefines or drops a managed object, and makes the object's resource
 * reconcile. Thread-safe.
 */
record ManagedObjectEdits(OwnershipStore owners, TableAccess access) {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedObjectEdits.class);

  /** Lists the managed objects that a statement will edit. Other statements cost no lookup. */
  List<Ownership> list(Target target, QueryContext context) {
    return switch (target) {
      case Target.Table table ->
          table.change().redefines() ? findTable(table.name(), context) : List.of();
      case Target.Tables several ->
          several.tables().stream()
              .flatMap(table -> list(table, context).stream())
              .distinct()
              .toList();
      case Target.Schema schema ->
          schema.dropsTables() ? listTables(schema.name(), context) : List.of();
      case Target.Named named ->
          named.names().stream()
              .flatMap(name -> find(named.kind(), name, context).stream())
              .toList();
      case Target.None _, Target.Staged _ -> List.of();
    };
  }

  void recordEdit(Ownership target, QueryContext context, Progress progress) {
    progress.warn(WarningCode.MANAGED_OBJECT.of(target.warning()));
    try {
      owners.recordStatement(
          context.caller().tenant(), target.kind(), target.object(), context.writtenSql());
    } catch (WeirException e) {
      // The statement has taken effect, so it must not fail.
      LOG.atWarn()
          .setCause(e)
          .addKeyValue("owner", target.owner())
          .log("cannot record the change of a managed object");
    }
  }

  private List<Ownership> find(ManagedKind kind, String object, QueryContext context) {
    return owners.findActive(context.caller().tenant(), kind, object).stream().toList();
  }

  /** Resolves the name, which may denote a temporary table or be hidden from the caller. */
  private List<Ownership> findTable(TableIdentifier name, QueryContext context) {

    List<Ownership> found =
        find(ManagedKind.TABLE, TableAccess.qualified(name, context).toString(), context);
    return !found.isEmpty()
            && access.find(name, context).filter(table -> !table.getScoped()).isPresent()
        ? found
        : List.of();
  }

  private List<Ownership> listTables(Namespace namespace, QueryContext context) {
    String prefix = Ownership.fold(namespace + ".");
    return owners.list(context.caller().tenant(), ManagedKind.TABLE).stream()
        .filter(table -> Ownership.fold(table.object()).startsWith(prefix))
        .flatMap(table -> findTable(TableIdentifier.parse(table.object()), context).stream())
        .toList();
  }
}
