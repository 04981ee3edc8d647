package dev.weir.contracts.config;

/** Specifies which data a compute node prefetches to its disk cache. */
public enum FileCacheStrategy {
  /** No prefetching: each query fetches the columns that it reads. */
  LOAD_ON_DEMAND,
  /** Prefetches the Parquet footers of data files. */
  LOAD_INDEXES,
  /** Prefetches all data of the tables that are queried on the node. */
  LOAD_ALL
}
