package dev.weir.crds.notebook;

import dev.weir.contracts.query.QueryRequest;

/**
 * A notebook cell that is ready to run.
 *
 * @param definition identifies the version of the cell that produced a result: the SQL of a query
 *     cell, or for a chart a JSON object with its {@code type}, its {@code structuredQuery}, the
 *     {@code calendar} and the {@code sql} of its query cell
 * @param statement the statement of the query cell; for a chart, of the cell that it aggregates
 * @param request the gateway request that runs the cell, limited to the rows that a notebook stores
 */
public record PreparedCell(
    String name, String definition, CellStatement statement, QueryRequest request) {

  /** Returns the maximum number of result rows that the notebook displays and stores. */
  public int rowsMax() {
    return Math.toIntExact(request.rowsMax());
  }
}
