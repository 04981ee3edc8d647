package dev.weir.contracts.bill;

/** The kinds of work in the bill. */
public enum Workload {
  /** A query, whether it succeeded, failed or was cancelled. */
  QUERY,
  WRITE,
  LOAD,
  EXPORT,
  REFRESH,
  STREAM,
  MAINTENANCE,
  /** The time of a cluster on a day on which it did no work. */
  UNUSED
}
