package dev.weir.crds.notebook;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import java.util.function.Predicate;

/** Turns notebook cells into queries. Thread-safe. */
@FunctionalInterface
public interface CellPreparer {
  /**
   * Prepares a cell for which {@link Cell#hasResult} is true.
   *
   * @param spec the cell's notebook; parameters take their default values
   * @param tables see {@link CellStatement#tables}
   * @throws dev.weir.contracts.error.WeirException if a chart's structured query is invalid, or the
   *     notebook's cluster cannot run it
   */
  PreparedCell prepare(
      Caller caller, NotebookSpec spec, Cell cell, Origin origin, Predicate<String> tables);
}
