package dev.weir.web.notebook;

import dev.weir.content.Slug;
import dev.weir.content.notebook.CellCompiler;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.PreparedCell;
import dev.weir.report.rows.ReportView.Output;
import dev.weir.web.api.notebook.StartedCell;
import java.util.function.Predicate;

/** Prepares the cell that a request names, from the caller's copy of the notebook. Thread-safe. */
record RequestedCells(QueryGateway gateway, CellCompiler compiler) {
  /**
   * Prepares a query cell, or a chart with a structured query.
   *
   * @param spec the notebook, whose parameter defaults are used as values
   * @param output the use of a chart's rows
   * @throws WeirException RESOURCE_NOT_FOUND if there is no such cell, BAD_REQUEST if it uses an
   *     undefined parameter or has an invalid structured query
   */
  PreparedCell prepare(Caller caller, Slug slug, NotebookSpec spec, String name, Output output) {
    Cell cell =
        spec.cells().stream()
            .filter(each -> each.name().equals(name) && (each.sql() != null || each.hasResult()))
            .findFirst()
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "The notebook has no query cell '" + name + "'.",
                        "Include the cell in the notebook that you send."));
    Predicate<String> tables = CellStatement.tables(gateway::describe, caller, spec.namespace());
    Origin origin = new Origin(Origin.Kind.NOTEBOOK, slug.label(), name);
    PreparedCell prepared =
        compiler.compile(compiler.context(caller, spec, tables), cell, origin, output).prepared();
    prepared.statement().requireParameters();
    return prepared;
  }

  /** Builds the response for a cell whose query has started. */
  static StartedCell started(PreparedCell cell, QueryStatus query) {
    CellStatement statement = cell.statement();
    return new StartedCell(query, statement.reads(), statement.values(), statement.lettersAhead());
  }
}
