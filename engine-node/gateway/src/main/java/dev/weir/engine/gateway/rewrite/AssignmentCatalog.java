package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.DataCommand;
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
  public List<ResultColumn> listColumns(List<String> table) {
    context.caller().requireNoViewer();
    try (CommandRunner.Activity activity = commands.enter(context.caller())) {
      return commands.listColumns(
          TableIdentifier.of(table.toArray(String[]::new)),
          context.withRequest(DialectTranslator.translateSettings(context.request())));
    }
  }

  /** An INSERT that gets no casts reuses both this translation and the parsed query. */
  @Override
  public List<ResultColumn> describeSource() {
    return rewrites.translate(
        context.request(), trino, translated -> describe(translated.withSql(sourceOf(translated))));
  }

  private String sourceOf(QueryRequest request) {
    Command command = statements.findCommand(request.sql()).orElseThrow();
    var insert =
        (DataCommand.Insert)
            (command instanceof DataCommand.Returning returning ? returning.change() : command);
    String query = insert.query().text();
    return insert.with() == null
        ? query
        : insert.with().clause().text() + "\nSELECT * FROM (" + query + "\n)";
  }

  @Override
  public List<ResultColumn> describe(String query) {
    return describe(context.request().withSql(query));
  }

  private List<ResultColumn> describe(QueryRequest query) {
    try {
      QueryContext inner = context.withRequest(query).withParameters(List.of());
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
