package dev.weir.web.notebook;

import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.PreparedCell;
import dev.weir.report.rows.ReportView.Output;
import dev.weir.web.api.notebook.DependentCells;
import dev.weir.web.api.notebook.StandaloneStatement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** Analyzes the statements of notebook cells without running them. Thread-safe. */
final class CellAnalyzer {
  private static final String QUERY = "SELECT";

  private final QueryGateway gateway;
  private final RequestedCells cells;

  CellAnalyzer(RequestedCells cells) {
    this.gateway = cells.gateway();
    this.cells = cells;
  }

  /**
   * Returns a cell's query for a dashboard or an export. The rows of a chart are labeled for a
   * file.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if the cell is not a query, or the query's error
   */
  StandaloneStatement standalone(Caller caller, Slug slug, NotebookSpec spec, String name) {
    PreparedCell cell = cells.prepare(caller, slug, spec, name, Output.FILE);
    String kind = gateway.describe(cell.request()).kind();
    if (!kind.equals(QUERY)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "The cell '" + name + "' is not a query; its statement kind is " + kind + ".",
          "Choose a cell with a SELECT statement.");
    }
    return new StandaloneStatement(
        cell.statement().withLiterals(cell.request().sql()),
        List.copyOf(cell.statement().values().keySet()),
        cell.request().timeZone().getId());
  }

  /** Lists the cells that use any of the parameters. */
  DependentCells dependents(Caller caller, Slug slug, NotebookSpec spec, List<String> parameters) {
    Predicate<String> tables = CellStatement.tables(gateway::describe, caller, spec.namespace());
    List<String> queries = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Cell cell : spec.cells()) {
      if (cell.sql() == null || cell.sql().isBlank()) {
        continue;
      }
      CellStatement statement;
      try {
        statement = CellStatement.of(spec, cell, tables);
      } catch (WeirException e) {
        if (e.code() != ErrorCode.BAD_REQUEST) {
          throw e;
        }
        // A cell that reads an ambiguous name cannot run, and must not prevent that others do.
        continue;
      }
      if (!Collections.disjoint(statement.values().keySet(), parameters)) {
        Origin origin = new Origin(Origin.Kind.NOTEBOOK, slug.label(), cell.name());
        (isQuery(statement.request(caller, spec, origin)) ? queries : others).add(cell.name());
      }
    }
    return new DependentCells(queries, others);
  }

  /** An invalid statement is not a query, because it is unknown whether it would modify data. */
  private boolean isQuery(QueryRequest request) {
    try {
      return gateway.describe(request).kind().equals(QUERY);
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        throw e;
      }
      return false;
    }
  }
}
