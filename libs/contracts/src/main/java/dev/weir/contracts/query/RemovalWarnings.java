package dev.weir.contracts.query;

import dev.weir.contracts.caller.Caller;
import java.util.List;

/** Predicts which models, dashboards, notebooks and reports a removal breaks. Thread-safe. */
@FunctionalInterface
public interface RemovalWarnings {
  /** The warning that replaces the others if the prediction fails. */
  String UNDETERMINED =
      "Weir could not determine whether this change breaks models, dashboards, notebooks or reports.";

  /**
   * Returns warnings that name the content that the caller may see. Never fails, and never waits
   * long.
   */
  List<String> list(Caller caller, Removal removal);
}
