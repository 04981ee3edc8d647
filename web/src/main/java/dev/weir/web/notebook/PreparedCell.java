package dev.weir.web.notebook;

import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.web.api.notebook.StartedCell;

/**
 * A notebook query cell that is ready to run.
 *
 * @param cell the cell as defined in the notebook
 * @param statement the SQL generated for the cell
 * @param request the gateway request that runs the statement
 */
record PreparedCell(Cell cell, CellStatement statement, QueryRequest request) {
  /**
   * Prepares the named cell.
   *
   * @param spec the caller's copy of the notebook, whose parameter defaults are used as values
   * @throws WeirException RESOURCE_NOT_FOUND if there is no such query cell
   */
  static PreparedCell of(
      QueryGateway gateway, Caller caller, Slug slug, NotebookSpec spec, String name) {
    Cell cell =
        spec.cells().stream()
            .filter(each -> each.name().equals(name) && each.sql() != null)
            .findFirst()
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "The notebook has no query cell '" + name + "'.",
                        "Include the cell in the notebook that you send."));
    CellStatement statement =
        CellStatement.of(
            spec, cell, CellStatement.tables(gateway::describe, caller, spec.namespace()));
    Origin origin = new Origin(Origin.Kind.NOTEBOOK, slug.label(), name);
    return new PreparedCell(cell, statement, statement.request(caller, spec, origin));
  }

  String sql() {
    return String.valueOf(cell.sql());
  }

  /** Builds the response for the started query. */
  StartedCell started(QueryStatus query) {
    return new StartedCell(query, statement.reads(), statement.values(), statement.lettersAhead());
  }
}
