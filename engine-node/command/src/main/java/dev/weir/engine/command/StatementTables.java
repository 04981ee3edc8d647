package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.Sources;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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

  /**
   * Returns the UUIDs of the tables that a statement reads directly or through views.
   *
   * @throws WeirException if DuckDB cannot parse the statement's query
   */
  Set<String> findSources(Descriptor statement, QueryContext context) {
    String query = queryOf(statement, context.request().sql());
    if (query == null) {
      return Set.of();
    }
    return sessions.parse(query).tables().entrySet().stream()
        .map(entry -> fromItem(entry.getKey(), entry.getValue()))
        .distinct()
        .flatMap(name -> expand(name, outside(context)))
        .collect(Collectors.toSet());
  }

  /** Returns a FROM item that resolves like the reference. It is never bound. */
  private static String fromItem(Node node, TableReference reference) {
    String name = reference.path().stream().map(SqlText::name).collect(Collectors.joining("."));
    if (!reference.isMacro()) {
      return name;
    }
    String call =
        reference.isType() ? "NULL::" + MacroNames.shown(name) : MacroNames.shown(name) + "()";
    return node.parent() instanceof FromItem.TableFunction ? call : "(SELECT " + call + ")";
  }

  /** Returns the UUIDs of the tables that a command names outside its queries. */
  Set<String> findNamed(Descriptor statement, QueryContext context) {
    List<TableIdentifier> names = new ArrayList<>(statement.execution().sources().tables());
    statement.target().tables().stream()
        .filter(table -> table.change() != Target.Change.CREATE)
        .forEach(table -> names.add(table.name()));
    return find(names.stream(), context);
  }

  /** Returns the UUIDs of the tables in which a finished write has searched for rows. */
  Set<String> findSearched(Descriptor statement, QueryContext context) {
    Set<String> searched = new HashSet<>();
    if (statement.target() instanceof Target.Table table
        && table.change() == Target.Change.MATCHING_ROWS) {
      access.find(table.name(), context).map(Relation::getUuid).ifPresent(searched::add);
    }
    try {
      searched.addAll(findSources(statement, context));
    } catch (WeirException failure) {
      // Any other failure means that the query ran on Trino, which reads no table in a transaction.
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
          .filter(table -> table.foreign() == null)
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
  private static @Nullable String queryOf(Descriptor statement, String sql) {
    if (statement.equals(Descriptor.QUERY)) {
      return sql;
    }
    Sources sources = statement.execution().sources();
    if (!sources.mayQueryTables()) {
      return null;
    }
    ComposedSql query = new ComposedSql();
    if (statement.execution().queryOnTrino()
        && sources.with() == null
        && sources.expressions().size() == 1) {
      // This is the text that an INSERT or CREATE TABLE AS runs, so it is parsed only once.
      return query.add(sources.expressions().getFirst()).text();
    }
    if (sources.with() != null) {
      query.add(sources.with().clause());
    }
    query.add("\nSELECT 1");
    sources.expressions().stream()
        .filter(each -> !each.isDefault())
        .forEach(each -> query.add(", (").add(each).add("\n)"));
    if (sources.returned() != null) {
      query.add(", ").add(sources.returned()).add("\n");
    }
    return (sources.from() == null ? query : query.add(" FROM ").add(sources.from())).text();
  }
}
