package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.MacroCommand;
import dev.weir.engine.analyzer.command.SequenceCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.SequenceReference;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.transaction.TemporaryNames;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CounterState;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.MetaCounters;
import dev.weir.engine.write.table.SequenceLookup;
import dev.weir.engine.write.table.StoredSequence;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.ViewBuilder;
import org.jspecify.annotations.Nullable;

/** Runs the statements about sequences, which are stored as hidden Iceberg views. Thread-safe. */
public record SequenceStatements(
    CatalogProvider catalogs, TableAccess access, SessionOpener sessions, CatalogStatements ddl) {
  private static final Schema SCHEMA =
      new Schema(Types.NestedField.optional(1, "options", Types.StringType.get()));
  private static final String DEFAULTS =
      "SELECT table_schema, table_name, column_name, column_default FROM information_schema.columns WHERE column_default ILIKE '%nextval%' ORDER BY ALL";

  public SequenceLookup lookup(QueryContext context) {
    return new SequenceLookup(catalogs, access, context);
  }

  /** Returns whether a command evaluates its sequence functions, rather than storing them. */
  public static boolean evaluatesCalls(Command command) {
    return command instanceof DataCommand || command instanceof TableCommand.CreateTableAs;
  }

  /** Checks that any other command has calls only in defaults, and that their sequences exist. */
  public void checkStoredCalls(Command command, QueryContext context) {
    switch (command) {
      case TableCommand.CreateTable create ->
          create.columns().forEach(column -> checkDefault(column.defaultSql(), context));
      case ColumnCommand.SetDefault set -> checkDefault(set.expression(), context);
      case TableCommand.AlterIfExists alter -> checkStoredCalls(alter.change(), context);
      case ColumnCommand.AlterColumns alter ->
          alter.changes().forEach(change -> checkStoredCalls(change, context));
      case ColumnCommand.AddColumn add when add.column().defaultSql() != null ->
          refuseCalls(add.column().defaultSql(), "ADD COLUMN");
      case TableCommand.CreateView create -> refuseCalls(create.query().text(), "a view");
      case MacroCommand.CreateMacro create -> refuseCalls(create.body().text(), "a macro");
      case DynamicTableCommand _ -> refuseCalls(context.request().sql(), "a dynamic table");
      default -> {}
    }
  }

  private static void refuseCalls(String sql, String place) {
    if (SequenceCalls.occurIn(sql)) {
      throw SequenceCalls.refusedIn(place);
    }
  }

  /** Other users will evaluate the default, so its author must be allowed to do so too. */
  private void checkDefault(@Nullable String sql, QueryContext context) {
    for (String name : SequenceCalls.listNames(Objects.requireNonNullElse(sql, ""))) {
      lookup(context)
          .require(name)
          .requireAny(context.caller(), Privilege.INSERT, Privilege.UPDATE);
    }
  }

  public CommandOutput run(SequenceCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case SequenceCommand.CreateSequence create -> create(create, context);
      case SequenceCommand.RestartSequence restart -> restart(restart, context);
      case SequenceCommand.OwnSequence own -> own(own, context, progress);
      case SequenceCommand.DropSequence drop -> drop(drop, context, progress);
      case SequenceCommand.ShowSequences show -> list(show, context);
      case SequenceCommand.ShowSequence show -> show(show, context);
    };
  }

  private CommandOutput create(SequenceCommand.CreateSequence create, QueryContext context) {
    TableIdentifier name = TableAccess.qualified(create.name(), context);
    TemporaryNames.requirePermanent(name.namespace());
    access.requireCreate(name.namespace(), context);
    Optional<Relation> existing = access.find(name, context);
    boolean replaces = existing.isPresent() && create.orReplace();
    if (replaces) {
      TableAccess.requirePrivilege(existing.get(), Privilege.DROP, context.caller());
    } else if (existing.isPresent() || isNameTaken(name, context)) {
      String message = MacroNames.shown(name.toString()) + " already exists";
      if (create.ifNotExists()) {
        return CommandOutput.status(message);
      }
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS, message, "Choose a name that no sequence, table or view has.");
    }
    ViewBuilder builder =
        catalogs
            .views(context.caller())
            .buildView(existing.map(TableAccess::identifier).orElse(name))
            .withSchema(SCHEMA)
            .withProperty(SequenceLookup.COUNTER, UUID.randomUUID().toString())
            .withDefaultNamespace(name.namespace())
            .withQuery(ViewStatements.DIALECT, create.options().storedQuery());
    IcebergCatalogCalls.run(
        "create the " + describe(name),
        () -> (replaces ? builder.replace() : builder.create()).name());
    return CommandOutput.status(describe(name) + (replaces ? " replaced" : " created"));
  }

  private boolean isNameTaken(TableIdentifier stored, QueryContext context) {
    return lookup(context).find(stored).isPresent()
        || access
            .find(TableIdentifier.of(stored.namespace(), MacroNames.shown(stored.name())), context)
            .isPresent();
  }

  private CommandOutput restart(SequenceCommand.RestartSequence restart, QueryContext context) {
    if (restart.ifExists() && lookup(context).find(restart.name()).isEmpty()) {
      return CommandOutput.status(describe(restart.name()) + " does not exist");
    }
    StoredSequence sequence = lookup(context).require(restart.name());
    sequence.requireAny(context.caller(), Privilege.ALTER);
    long next = Objects.requireNonNullElse(restart.next(), sequence.options().start());
    sequence.requireContains(next);
    new MetaCounters(access).restart(context.caller(), sequence.key(), next);
    return CommandOutput.status("sequence " + sequence.name() + " continues with " + next);
  }

  /** pg_dump writes this statement for every SERIAL column. */
  private CommandOutput own(
      SequenceCommand.OwnSequence own, QueryContext context, Progress progress) {
    if (own.ifExists() && lookup(context).find(own.name()).isEmpty()) {
      return CommandOutput.status(describe(own.name()) + " does not exist");
    }
    lookup(context).require(own.name()).requireAny(context.caller(), Privilege.ALTER);
    Relation table = access.require(own.table(), RelationKind.TABLE, Privilege.ALTER, context);
    var unused =
        TableLayout.of(catalogs.loadTable(TableAccess.identifier(table), context.caller()))
            .column(own.column());
    progress.warn(
        WarningCode.NO_EFFECT.of(
            "OWNED BY has no effect: the sequence is not dropped or restarted with its table. Use DROP SEQUENCE or ALTER SEQUENCE … RESTART."));
    return CommandOutput.status(describe(own.name()) + " is unchanged");
  }

  private CommandOutput drop(
      SequenceCommand.DropSequence drop, QueryContext context, Progress progress)
      throws InterruptedException {
    Set<String> dropped = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (TableIdentifier name : drop.names()) {
      boolean stored = access.find(name, context).isPresent();
      if (!stored && lookup(context).find(name).isPresent()) {
        throw new WeirException(
            ErrorCode.IN_USE,
            "the " + describe(name) + " belongs to an identity column",
            "Run ALTER TABLE … ALTER COLUMN … DROP DEFAULT.");
      }
      if (stored || !drop.ifExists()) {
        dropped.add(
            TableAccess.identifier(access.require(name, RelationKind.VIEW, Privilege.DROP, context))
                .toString());
      }
    }
    List<ColumnCommand.SetDefault> removals =
        dropped.isEmpty() ? List.of() : listRemovals(dropped, context);
    for (ColumnCommand.SetDefault removal : removals) {
      if (!drop.cascade()) {
        throw new WeirException(
            ErrorCode.IN_USE,
            "cannot drop a sequence that the default of "
                + removal.table()
                + "."
                + removal.column()
                + " uses",
            "Drop the default first, or use CASCADE to drop it too.");
      }
      access.require(removal.table(), RelationKind.TABLE, Privilege.ALTER, context);
    }
    for (ColumnCommand.SetDefault removal : removals) {
      var unused = ddl.run(removal, context, progress);
    }
    return ddl.run(
        new TableCommand.DropRelation(
            drop.names(), true, drop.ifExists(), TableCommand.Dependents.IGNORE, false),
        context,
        progress);
  }

  /** Lists the commands that drop the visible defaults which use one of the sequences. */
  private List<ColumnCommand.SetDefault> listRemovals(Set<String> sequences, QueryContext context) {
    List<ColumnCommand.SetDefault> removals = new ArrayList<>();
    try (SqlSession session = sessions.open(context, DEFAULTS)) {
      try (Statement statement = session.connection().createStatement();
          ResultSet rows = statement.executeQuery(session.sql())) {
        while (rows.next()) {
          if (SequenceCalls.listNames(rows.getString(4)).stream()
              .flatMap(name -> SequenceReference.find(name).stream())
              .map(
                  name ->
                      TableAccess.qualified(SequenceLookup.identifier(name), context).toString())
              .anyMatch(sequences::contains)) {
            Namespace namespace = Namespace.of(rows.getString(1).split("\\.", -1));
            removals.add(
                new ColumnCommand.SetDefault(
                    TableIdentifier.of(namespace, rows.getString(2)), rows.getString(3), null));
          }
        }
      } catch (SQLException e) {
        throw session.failure(e);
      }
    }
    return removals;
  }

  private CommandOutput list(SequenceCommand.ShowSequences show, QueryContext context) {
    Predicate<String> like = LikePattern.ofName(show.like());
    CommandOutput output = new CommandOutput();
    List<Relation> stored =
        access.listWithMacros(context.caller(), null).getRelationsList().stream()
            .filter(relation -> MacroNames.isSequence(relation.getName().getName()))
            .sorted(Comparator.comparing(relation -> TableAccess.identifier(relation).toString()))
            .toList();
    for (Relation relation : stored) {
      String namespace = TableAccess.identifier(relation).namespace().toString();
      String name = MacroNames.shown(relation.getName().getName());
      if (like.test(name)
          && (show.namespace() == null
              || namespace.equalsIgnoreCase(show.namespace().toString()))) {
        output.add(namespace, name, lookup(context).load(relation).options().sql());
      }
    }
    return output;
  }

  private CommandOutput show(SequenceCommand.ShowSequence show, QueryContext context) {
    StoredSequence sequence = lookup(context).require(show.name());
    sequence.requireAny(context.caller(), Privilege.SELECT);
    Policy policy = sequence.owner().getPolicy();
    if (policy.getRowFiltersCount() + policy.getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "the sequence " + sequence.name() + " may reveal values that a policy hides from you",
          "Ask a user without a row filter or mask on its table.");
    }
    CounterState state = new MetaCounters(access).load(context.caller(), sequence.key());
    return new CommandOutput().add(state.last(), state.called());
  }

  private static String describe(TableIdentifier stored) {
    return "sequence " + MacroNames.shown(stored.toString());
  }
}
