package dev.weir.engine.command;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.MetaServiceCalls;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a runner, so that a statement that redefines or drops a managed object gets a warning that
 * names the resource, and makes that resource reconcile. Other statements pass through without a
 * lookup. Thread-safe.
 */
public final class ManagedObjectCommands implements CommandRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedObjectCommands.class);

  private final CommandRunner others;
  private final OwnershipStore owners;
  private final TableAccess access;

  public ManagedObjectCommands(CommandRunner others, MetaServiceBlockingStub meta) {
    this.others = others;
    this.owners = new OwnershipStore(meta);
    this.access = new TableAccess(new MetaServiceCalls(meta));
  }

  @Override
  public CommandResult run(Command command, QueryContext context, Progress progress)
      throws InterruptedException {
    List<Ownership> managed = listTargets(command, context);
    CommandResult result = others.run(command, context, progress);
    for (Ownership target : managed) {
      progress.warn(target.warning());
      try {
        owners.recordStatement(
            context.caller().tenant(), target.kind(), target.object(), context.request().sql());
      } catch (WeirException e) {
        // The statement has taken effect, so it must not fail.
        LOG.atWarn()
            .setCause(e)
            .addKeyValue("owner", target.owner())
            .log("cannot record the change of a managed object");
      }
    }
    return result;
  }

  private List<Ownership> listTargets(Command command, QueryContext context) {
    return switch (command) {
      case AccessCommand.DropRole drop -> find(ManagedKind.ROLE, drop.role(), context);
      case AccessCommand.ChangeMembership change -> find(ManagedKind.ROLE, change.role(), context);
      case AccessCommand.ChangeGrant change ->
          change.roles().stream()
              .flatMap(role -> find(ManagedKind.ROLE, role, context).stream())
              .toList();
      case ConnectionCommand.CreateConnection create ->
          find(ManagedKind.CONNECTION, create.name(), context);
      case ConnectionCommand.DropConnection drop ->
          find(ManagedKind.CONNECTION, drop.name(), context);
      case StreamCommand.CreateStream create -> find(ManagedKind.STREAM, create.name(), context);
      case StreamCommand.DropStream drop -> find(ManagedKind.STREAM, drop.name(), context);
      case TableCommand.DropNamespace drop when drop.cascade() ->
          listTables(drop.namespace(), context);
      default -> findTable(redefinedTable(command), context);
    };
  }

  private static @Nullable TableIdentifier redefinedTable(Command command) {
    return switch (command) {
      case TableCommand.AddColumn change -> change.table();
      case TableCommand.DropColumn change -> change.table();
      case TableCommand.AlterColumns change -> change.table();
      case TableCommand.RenameColumn change -> change.table();
      case TableCommand.CommentColumn change -> change.table();
      case TableCommand.SetOptions change -> change.table();
      case TableCommand.SetDefault change -> change.table();
      case TableCommand.SetType change -> change.table();
      case TableCommand.SetRequired change -> change.table();
      case TableCommand.DropRelation change -> change.name();
      case TableCommand.RenameRelation change -> change.name();
      case TableCommand.CommentRelation change -> change.name();
      case TableCommand.AlterIfExists change -> change.name();
      case TableCommand.CreateTable create when create.orReplace() -> create.table();
      case TableCommand.CreateTableAs create when create.orReplace() -> create.table();
      case TableCommand.CreateTableLike create -> redefinedTable(create.declared());
      case DynamicTableCommand.Create create when create.orReplace() -> create.table();
      case DynamicTableCommand.Alter alter -> alter.table();
      case DynamicTableCommand.Drop drop -> drop.drop().name();
      default -> null;
    };
  }

  private List<Ownership> find(ManagedKind kind, String object, QueryContext context) {
    return owners.findActive(context.caller().tenant(), kind, object).stream().toList();
  }

  /** Resolves the name, which may denote a temporary table or be hidden from the caller. */
  private List<Ownership> findTable(@Nullable TableIdentifier name, QueryContext context) {
    if (name == null) {
      return List.of();
    }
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

  @Override
  public Optional<Command> parse(String sql) {
    return others.parse(sql);
  }

  @Override
  public List<String> parameterTypes(Command command, QueryContext context) {
    return others.parameterTypes(command, context);
  }

  @Override
  public boolean supportsBatch(Command command) {
    return others.supportsBatch(command);
  }

  @Override
  public boolean refreshColumns(Resolution resolution, QueryContext context) {
    return others.refreshColumns(resolution, context);
  }

  @Override
  public Activity enter(Caller caller) {
    return others.enter(caller);
  }

  @Override
  public void applyBacklogs(
      @Nullable Command command, QueryContext context, Consumer<String> warnings)
      throws InterruptedException {
    others.applyBacklogs(command, context, warnings);
  }
}
