package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.LogCommand;
import dev.weir.engine.analyzer.command.MergeClause;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables that a statement uses. Names are resolved outside the caller's transaction,
 * which would otherwise fix their versions. A name that cannot be resolved is left to the statement
 * to report. Thread-safe.
 */
record StatementTables(TableAccess access, SessionOpener sessions) {
  /** Returns the table that a command changes or describes, if it has one. */
  static Optional<TableIdentifier> targetOf(@Nullable Command command) {
    return Optional.ofNullable(
        switch (command) {
          case DataCommand change -> change.table();
          case TableCommand.CreateTable create when create.orReplace() -> create.table();
          case TableCommand.CreateTableAs create when create.orReplace() -> create.table();
          case TableCommand.CreateTableLike create -> targetOf(create.declared()).orElse(null);
          case TableCommand.DropRelation drop -> drop.name();
          case TableCommand.RenameRelation rename -> rename.name();
          case TableCommand.CreateTag create -> create.table();
          case TableCommand.Restore restore -> restore.table();
          case TableCommand.SetOptions set -> set.table();
          case TableCommand.CommentRelation comment -> comment.name();
          case ShowCommand.ShowColumns show -> show.relation();
          case ShowCommand.ShowCreate show -> show.relation();
          case ShowCommand.ShowSnapshots show -> show.table();
          case ShowCommand.ShowFiles show -> show.table();
          case ShowCommand.ShowRejectedRows show -> show.table();
          case ShowCommand.ShowRefs show -> show.table();
          case LogCommand log -> log.table();
          case null, default -> columnTargetOf(command);
        });
  }

  /** Returns the table whose columns a command changes; null for any other command. */
  static @Nullable TableIdentifier columnTargetOf(@Nullable Command command) {
    return switch (command) {
      case TableCommand.AddColumn add -> add.table();
      case TableCommand.DropColumn drop -> drop.table();
      case TableCommand.AlterColumns alter -> alter.table();
      case TableCommand.RenameColumn rename -> rename.table();
      case TableCommand.CommentColumn comment -> comment.table();
      case TableCommand.SetDefault set -> set.table();
      case TableCommand.SetType set -> set.table();
      case TableCommand.SetRequired set -> set.table();
      case null, default -> null;
    };
  }

  /**
   * Returns the UUIDs of the tables that a statement reads directly or through views.
   *
   * @param command null for a query
   * @throws WeirException if DuckDB cannot parse the statement's query
   */
  Set<String> findSources(@Nullable Command command, QueryContext context) {
    String query = queryOf(command, context.request().sql());
    if (query == null) {
      return Set.of();
    }
    return sessions.parse(query).tables().values().stream()
        .map(
            reference ->
                reference.path().stream().map(SqlText::name).collect(Collectors.joining(".")))
        .distinct()
        .flatMap(name -> expand(name, outside(context)))
        .collect(Collectors.toSet());
  }

  /** Returns the UUIDs of the tables that a command names outside its queries. */
  Set<String> findNamed(@Nullable Command command, QueryContext context) {
    return find(
        Stream.concat(
            targetOf(command).stream(),
            command instanceof TableCommand.CreateTableLike like
                ? Stream.of(like.source())
                : Stream.empty()),
        context);
  }

  /** Returns the UUIDs of the tables in which a finished write has searched for rows. */
  Set<String> findSearched(Command command, QueryContext context) {
    Set<String> searched = new HashSet<>();
    if (command instanceof DataCommand.Update
        || command instanceof DataCommand.Delete
        || command instanceof DataCommand.Merge) {
      access
          .find(((DataCommand) command).table(), context)
          .map(Relation::getUuid)
          .ifPresent(searched::add);
    }
    try {
      if (command instanceof DataCommand || command instanceof TableCommand.CreateTableAs) {
        searched.addAll(findSources(command, context));
      }
    } catch (WeirException failure) {
      // Any other failure means that the query is in Trino's dialect.
      if (failure.code() == ErrorCode.UNAVAILABLE) {
        throw failure;
      }
    }
    return searched;
  }

  /** Returns the UUIDs of those tables that the caller can see. */
  Set<String> find(Stream<TableIdentifier> names, QueryContext context) {
    return names
        .flatMap(name -> access.find(name, outside(context)).stream())
        .map(Relation::getUuid)
        .collect(Collectors.toSet());
  }

  private Stream<String> expand(String name, QueryContext context) {
    try {
      return sessions.resolve(context, sessions.parse("SELECT 1 FROM " + name)).tables().stream()
          .map(table -> table.metadata().uuid());
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.UNAVAILABLE) {
        throw failure;
      }
      return Stream.empty();
    }
  }

  private static QueryContext outside(QueryContext context) {
    QueryRequest request = context.request().withoutTransaction();
    return new QueryContext(context.queryId(), request, context.submitted(), context.deadline());
  }

  /** Returns a query with all table references of a statement. It is parsed, but never bound. */
  private static @Nullable String queryOf(@Nullable Command command, String sql) {
    return switch (command) {
      case null -> sql;
      case TableCommand.CreateTableAs create -> create.query().text();
      case TableCommand.CreateView create -> create.query().text();
      case ShowCommand.DescribeQuery describe -> describe.query().text();
      case DataCommand.Insert insert when mayReadTables(insert) ->
          select(insert.with(), null, expressions(insert));
      case DataCommand.Delete delete ->
          select(delete.with(), delete.using(), Stream.ofNullable(delete.where()));
      case DataCommand.Update update ->
          select(update.with(), update.from(), expressions(update.assignments(), update.where()));
      case DataCommand.Merge merge ->
          select(
              merge.with(),
              merge.source(),
              Stream.concat(
                  Stream.ofNullable(merge.on()),
                  merge.clauses().stream().flatMap(StatementTables::expressions)));
      default -> null;
    };
  }

  /** Returns false only if the statement certainly has no query other than VALUES. */
  static boolean mayReadTables(DataCommand.Insert insert) {
    return insert.with() != null || expressions(insert).anyMatch(SqlSlice::mayReadTables);
  }

  private static String select(
      DataCommand.@Nullable With with, @Nullable SqlSlice from, Stream<SqlSlice> expressions) {
    ComposedSql query =
        (with == null ? new ComposedSql() : new ComposedSql().add(with.clause())).add("\nSELECT 1");
    expressions
        .filter(each -> !each.isDefault())
        .forEach(each -> query.add(", (").add(each).add("\n)"));
    return (from == null ? query : query.add(" FROM ").add(from)).text();
  }

  private static Stream<SqlSlice> expressions(DataCommand.Insert insert) {
    DataCommand.Conflict conflict = insert.conflict();
    return Stream.concat(
        Stream.of(insert.query()),
        conflict == null ? Stream.empty() : expressions(conflict.assignments(), conflict.where()));
  }

  private static Stream<SqlSlice> expressions(MergeClause clause) {
    return switch (clause.action()) {
      case MergeClause.Update update -> expressions(update.assignments(), clause.condition());
      case MergeClause.Insert insert ->
          Stream.concat(insert.values().stream(), Stream.ofNullable(clause.condition()));
      default -> Stream.ofNullable(clause.condition());
    };
  }

  private static Stream<SqlSlice> expressions(
      List<DataCommand.Assignment> assignments, @Nullable SqlSlice condition) {
    return Stream.concat(
        assignments.stream().map(DataCommand.Assignment::value), Stream.ofNullable(condition));
  }
}
