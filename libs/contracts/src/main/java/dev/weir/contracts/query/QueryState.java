package dev.weir.contracts.query;

/** The lifecycle state of a query. SUCCEEDED, FAILED and CANCELLED are final. */
public enum QueryState {
  QUEUED,
  PLANNING,
  RUNNING,
  SUCCEEDED,
  FAILED,
  CANCELLED;

  /** Returns whether the query has finished. */
  public boolean isFinal() {
    return this == SUCCEEDED || this == FAILED || this == CANCELLED;
  }
}
