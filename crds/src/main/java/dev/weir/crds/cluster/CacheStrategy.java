package dev.weir.crds.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Specifies which data a compute node loads into its disk cache, and when. */
public enum CacheStrategy {
  /** Caches column chunks when a query needs them. */
  @JsonProperty("LoadOnDemand")
  LOAD_ON_DEMAND,
  /** Prefetches footers and indexes, and caches column chunks on demand. */
  @JsonProperty("LoadIndexes")
  LOAD_INDEXES,
  /** Prefetches all data that the node is responsible for. */
  @JsonProperty("LoadAll")
  LOAD_ALL
}
