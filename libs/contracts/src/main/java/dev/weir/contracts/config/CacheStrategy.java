package dev.weir.contracts.config;

/** What a compute node brings to its disk before a query reads it. */
public enum CacheStrategy {
  /** Nothing: each query brings the columns that it reads. */
  LOAD_ON_DEMAND,
  /** The footers of data files. */
  LOAD_INDEXES,
  /** All of the tables whose queries come to the node. */
  LOAD_ALL
}
