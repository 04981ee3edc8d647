package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Infers the parameter types of write statements: the type of the column that a parameter is
 * assigned to, or else the type that DuckDB infers. Thread-safe.
 */
public final class StatementParameters {
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final SessionOpener sessions;

  public StatementParameters(CatalogProvider catalogs, TableAccess access, SessionOpener sessions) {
    this.catalogs = catalogs;
    this.access = access;
    this.sessions = sessions;
  }

  /** Returns the parameter types in statement order; empty for most commands. */
  public List<String> types(Command command, QueryContext context) {
    return switch (command) {
      case DataCommand data when hasParameters(context) ->
          switch (data) {
            case DataCommand.Insert insert -> insert(insert, context);
            case DataCommand.Update update -> update(update, context);
            case DataCommand.Delete delete -> delete(delete, context);
            case DataCommand.Merge merge -> merge(merge, context);
            case DataCommand.Returning returning -> returning(returning, context);
            case DataCommand.Copy _, DataCommand.Truncate _ -> List.of();
          };
      case TableCommand.CreateTableAs create when !create.query().parameters().isEmpty() ->
          inferTypes(new ComposedSql().add(create.query()), Map.of(), context);
      case ExportCommand export when export.query() != null ->
          inferTypes(new ComposedSql().add(export.query()), Map.of(), context);
      default -> List.of();
    };
  }

  /** Resolves the RETURNING clause of a statement. */
  public ReturningQuery resolve(DataCommand.Returning returning, QueryContext context) {
    return new ReturningQuery(returning, catalogs, access, sessions, context);
  }

  private List<String> returning(DataCommand.Returning returning, QueryContext context) {
    List<String> types = new ArrayList<>(types(returning.change(), context));
    if (!returning.list().parameters().isEmpty()) {
      inferTypes(resolve(returning, context).text(), Map.of(), context).stream()
          .skip(types.size())
          .forEach(types::add);
    }
    return types;
  }

  private static boolean hasParameters(QueryContext context) {
    return SqlLexer.stream(context.request().sql())
        .anyMatch(token -> token.kind() == Token.Kind.PARAMETER);
  }

  private List<String> insert(DataCommand.Insert written, QueryContext context) {
    TargetTable target = target(written.table(), Privilege.INSERT, context);
    DataCommand.Insert insert = InsertColumns.byPosition(written, sessions, context);
    TableLayout layout = target.layout();
    List<String> columns = InsertColumns.of(insert, layout);
    Map<Integer, String> known = new HashMap<>();
    BareParameters.of(insert.query(), sessions)
        .forEach(
            (parameter, column) -> {
              if (column < columns.size()) {
                known.put(parameter, typeOf(columns.get(column), layout));
              }
            });
    InsertRows rows = new InsertRows(insert, layout);
    if (insert.conflict() == null) {
      return inferTypes(rows.addTo(new ComposedSql()), known, context);
    }
    known.putAll(assigned(ChangeStatement.values(insert.conflict().assignments(), layout), layout));
    UpsertStatement statement =
        new UpsertStatement(
            target.name(),
            insert,
            insert.conflict(),
            columns,
            rows,
            layout,
            ConflictTargets.of(insert, target.table()));
    return inferTypes(statement.query(), known, context);
  }

  private List<String> update(DataCommand.Update update, QueryContext context) {
    TargetTable target = target(update.table(), Privilege.UPDATE, context);
    TableLayout layout = target.layout();
    return inferTypes(
        ChangeStatement.of(target.relation(), update, layout, null).query(),
        assigned(ChangeStatement.values(update.assignments(), layout), layout),
        context);
  }

  private List<String> delete(DataCommand.Delete delete, QueryContext context) {
    TargetTable target = target(delete.table(), Privilege.DELETE, context);
    return inferTypes(
        ChangeStatement.of(target.relation(), delete, target.layout(), null).query(),
        Map.of(),
        context);
  }

  private List<String> merge(DataCommand.Merge merge, QueryContext context) {
    TargetTable target = target(merge.table(), Privilege.SELECT, context);
    MergeStatement statement =
        new MergeStatement(target.relation(), merge, target.layout(), sessions, context);
    Map<Integer, String> known = new HashMap<>();
    statement
        .sourceParameters()
        .forEach((index, column) -> known.put(index, typeOf(column, target.layout())));
    merge
        .clauses()
        .forEach(each -> known.putAll(assigned(statement.values(each), target.layout())));
    return inferTypes(statement.query(), known, context);
  }

  /** Returns the types of the parameters that are assigned directly to a column. */
  private static Map<Integer, String> assigned(Map<String, SqlSlice> values, TableLayout layout) {
    Map<Integer, String> types = new HashMap<>();
    values.forEach(
        (column, value) -> {
          if (BareParameters.isBare(value)) {
            types.put(value.parameters().getFirst().index(), typeOf(column, layout));
          }
        });
    return types;
  }

  private record TargetTable(Relation relation, Table table, TableLayout layout) {
    TableIdentifier name() {
      return TableAccess.identifier(relation);
    }
  }

  private TargetTable target(TableIdentifier name, Privilege privilege, QueryContext context) {
    Relation relation = access.require(name, RelationKind.TABLE, privilege, context);
    TableIdentifier exact = TableAccess.identifier(relation);
    Table table = catalogs.loadTable(exact, context.caller());
    return new TargetTable(relation, table, TableLayout.of(table));
  }

  private static String typeOf(String column, TableLayout layout) {
    return layout.types().engineName(layout.column(column));
  }

  /**
   * @param known the known types, by zero-based parameter index in the statement
   */
  private List<String> inferTypes(
      ComposedSql query, Map<Integer, String> known, QueryContext context) {
    List<Integer> indexes = query.indexes();
    if (indexes.isEmpty()) {
      return List.of();
    }
    Map<Integer, String> byNumber = new HashMap<>();
    for (int i = 0; i < indexes.size(); i++) {
      if (known.containsKey(indexes.get(i))) {
        byNumber.put(i + 1, known.get(indexes.get(i)));
      }
    }
    List<String> found;
    try (SqlSession session = sessions.openEmpty(context, query.text())) {
      found = types(session, byNumber, indexes);
    } catch (WeirException failure) {
      throw query.mapPosition(failure);
    }
    // If the statement skips a parameter number, as in "$1, $3", the client must still send a value
    // for it. That value is ignored, so its type defaults to VARCHAR.
    List<String> types =
        new ArrayList<>(Collections.nCopies(Collections.max(indexes) + 1, "VARCHAR"));
    for (int i = 0; i < indexes.size(); i++) {
      types.set(indexes.get(i), found.get(i));
    }
    return types;
  }

  private static List<String> types(
      SqlSession session, Map<Integer, String> known, List<Integer> indexes) {
    try {
      return ParameterTypes.findForClient(
          session.connection(), session.sql(), known, number -> indexes.get(number - 1) + 1);
    } catch (SQLException failure) {
      throw session.failure(failure);
    }
  }
}
