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
import dev.weir.web.api.StartedCell;

/**
 * A query cell of a notebook, ready to be run.
 *
 * @param cell as the notebook has it
 * @param statement that is sent for it
 * @param request to run that
 */
record PreparedCell(Cell cell, CellStatement statement, QueryRequest request) {
  /**
   * The cell of that name.
   *
   * @param spec as the caller has it; the defaults of its parameters are their values
   * @throws WeirException RESOURCE_NOT_FOUND when there is no such query cell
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
                        "Send the notebook with the cell in it."));
    CellStatement statement =
        CellStatement.of(
            spec, cell, CellStatement.tables(gateway::describe, caller, spec.namespace()));
    Origin origin = new Origin(Origin.Kind.NOTEBOOK, slug.label(), name);
    return new PreparedCell(cell, statement, statement.request(caller, spec, origin));
  }

  String sql() {
    return String.valueOf(cell.sql());
  }

  /** The answer when it has begun. */
  StartedCell started(QueryStatus query) {
    return new StartedCell(query, statement.reads(), statement.values(), statement.lettersAhead());
  }
}
