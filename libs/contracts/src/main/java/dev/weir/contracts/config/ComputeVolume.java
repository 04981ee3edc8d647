package dev.weir.contracts.config;

/**
 * The division of a compute node's volume, whose size is a ComputeCluster's {@code
 * spec.cache.size}. Kubernetes evicts a pod that exceeds an ephemeral volume.
 */
public final class ComputeVolume {
  /**
   * The share for cached data files, the hot tier and rollups. Spill files and writes share the
   * rest.
   */
  public static final int CACHE_PERCENT = 70;

  /** The default spill limit. It leaves room for the files of a write that spills. */
  public static final int SPILL_PERCENT = 25;

  private ComputeVolume() {}

  /** Returns the default spill limit of a node with the given {@code WEIR_CACHE_BYTES}. */
  public static long spillBytes(long cacheBytes) {
    return cacheBytes / CACHE_PERCENT * SPILL_PERCENT;
  }
}
