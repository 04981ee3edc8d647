package dev.weir.engine.write;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.parse.SqlTypeNames;
import dev.weir.engine.execution.duckdb.ParameterTypes;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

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
      case DataCommand.Insert insert when hasParameters(insert) -> insert(insert, context);
      case DataCommand.Update update ->
          change(
              update.table(),
              update.alias(),
              update.assignments(),
              update.where(),
              Privilege.UPDATE,
              context);
      case DataCommand.Delete delete ->
          change(
              delete.table(), delete.alias(), List.of(), delete.where(), Privilege.DELETE, context);
      case TableCommand.CreateTableAs create when !create.query().parameters().isEmpty() ->
          inferTypes(new ComposedSql().add(create.query()), Map.of(), context);
      default -> List.of();
    };
  }

  private static boolean hasParameters(DataCommand.Insert insert) {
    List<SqlSlice> slices = new ArrayList<>(List.of(insert.query()));
    if (insert.conflict() != null) {
      insert.conflict().assignments().forEach(each -> slices.add(each.value()));
      if (insert.conflict().where() != null) {
        slices.add(insert.conflict().where());
      }
    }
    return slices.stream().anyMatch(slice -> !slice.parameters().isEmpty());
  }

  private List<String> insert(DataCommand.Insert insert, QueryContext context) {
    TargetTable target = target(insert.table(), Privilege.INSERT, context);
    TableLayout layout = target.layout();
    List<String> columns = InsertColumns.of(insert, layout);
    Map<Integer, String> known = new HashMap<>();
    BareParameters.of(insert.query())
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
    known.putAll(assigned(insert.conflict().assignments(), layout));
    UpsertStatement statement =
        new UpsertStatement(target.name(), insert, insert.conflict(), columns, rows, layout);
    return inferTypes(statement.query(), known, context);
  }

  /** Returns the types of the parameters that are assigned directly to a column. */
  private static Map<Integer, String> assigned(List<Assignment> assignments, TableLayout layout) {
    Map<Integer, String> types = new HashMap<>();
    for (Assignment assignment : assignments) {
      if (BareParameters.isBare(assignment.value())) {
        types.put(
            assignment.value().parameters().getFirst().index(),
            typeOf(assignment.column(), layout));
      }
    }
    return types;
  }

  private List<String> change(
      TableIdentifier name,
      @Nullable String alias,
      List<Assignment> assignments,
      @Nullable SqlSlice where,
      Privilege privilege,
      QueryContext context) {
    boolean any = where != null && !where.parameters().isEmpty();
    if (!any && assignments.stream().allMatch(each -> each.value().parameters().isEmpty())) {
      return List.of();
    }
    TargetTable target = target(name, privilege, context);
    ChangeStatement statement =
        new ChangeStatement(target.name(), alias, assignments, where, target.layout(), null);

    return inferTypes(statement.query(), assigned(assignments, target.layout()), context);
  }

  private record TargetTable(TableIdentifier name, TableLayout layout) {}

  private TargetTable target(TableIdentifier name, Privilege privilege, QueryContext context) {
    Relation relation = access.require(name, RelationKind.TABLE, privilege, context);
    TableIdentifier exact = TableAccess.identifier(relation);
    return new TargetTable(
        exact,
        TableLayout.of(
            IcebergCatalogCalls.call(
                "load the table " + exact,
                () -> catalogs.tables(context.caller()).loadTable(exact))));
  }

  private static String typeOf(String column, TableLayout layout) {
    return SqlTypeNames.of(layout.column(column).type());
  }

  /**
   * @param known the known types, by zero-based parameter index in the statement
   */
  private List<String> inferTypes(
      ComposedSql query, Map<Integer, String> known, QueryContext context) {
    List<Integer> indexes = query.indexes();
    Map<Integer, String> byNumber = new HashMap<>();
    for (int i = 0; i < indexes.size(); i++) {
      if (known.containsKey(indexes.get(i))) {
        byNumber.put(i + 1, known.get(indexes.get(i)));
      }
    }
    List<String> found;
    try (SqlSession session = sessions.openEmpty(context, query.text())) {
      found = types(session, byNumber);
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

  private static List<String> types(SqlSession session, Map<Integer, String> known) {
    try {
      return ParameterTypes.find(session.connection(), session.sql(), known);
    } catch (SQLException failure) {
      throw session.failure(failure);
    }
  }
}
