package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.dialect.Assignments;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.WarningScope;
import java.util.List;
import java.util.function.Function;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Looks up the types for the {@link Assignments} of a statement, with its caller's privileges.
 *
 * @param context the statement in PostgreSQL's dialect
 */
public record AssignmentCatalog(
    QueryContext context,
    boolean trino,
    StatementRewrites rewrites,
    StatementCache statements,
    CommandRunner commands,
    Function<QueryContext, StatementDescription> describer)
    implements Assignments.Catalog {
  @Override
  public List<ResultColumn> listTargets() {
    context.caller().requireNoViewer();
    return rewrites.translate(context.request(), trino, this::listTranslatedTargets);
  }

  private List<ResultColumn> listTranslatedTargets(QueryRequest request) {
    TableIdentifier table =
        switch (statements.findCommand(request.sql()).orElseThrow()) {
          case DataCommand change -> change.table();
          case ColumnCommand change -> change.table();
          case TableCommand.AlterIfExists alter -> alter.name();
          default -> throw new IllegalArgumentException("the statement assigns no columns");
        };
    try (CommandRunner.Activity activity = commands.enter(context.caller())) {
      return commands.listColumns(table, context.withRequest(request));
    }
  }

  @Override
  public List<ResultColumn> describe(String query) {
    try {
      QueryContext inner =
          context.withRequest(context.request().withSql(query)).withParameters(List.of());
      return WarningScope.suspend(() -> describer.apply(inner)).columns();
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.UNAVAILABLE) {
        throw failure;
      }
      // The statement itself reports the error, with its position.
      return List.of();
    }
  }
}
