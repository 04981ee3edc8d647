package dev.weir.operator.compute;

import dev.weir.crds.cluster.ComputeClusterSpec;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.pod.Resources;
import dev.weir.operator.pod.PodResources;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The division of a Trino pod's memory and disk. Immutable.
 *
 * @param resources the requests and limits of the container
 */
record TrinoSizing(ResourceRequirements resources) {
  static final long MIB = 1 << 20;

  /** An idle server has about 200 MB of live objects, which must fit into 30% of its heap. */
  static final long MEMORY_BYTES_MIN = 1280 * MIB;

  /** The percentage of the heap that one query may use. Trino reserves 30% for itself. */
  static final int QUERY_PERCENT = 60;

  /** The largest percentage of a worker's disk that {@code limits.spill} may take. */
  static final int SPILL_PERCENT_MAX = 80;

  static final long DISK_BYTES_MIN = 256 * MIB;

  /** The memory that Trino needs outside its heap, mostly for classes, code and threads. */
  private static final long NON_HEAP_BYTES_MIN = 600 * MIB;

  private static final int HEAP_PERCENT_MAX = 80;
  private static final int CACHE_PERCENT = 70;
  private static final int USED_PERCENT_MAX = 95;

  /** The schema accepts quantities of any size, so larger ones are clamped. */
  private static final BigDecimal AMOUNT_MAX = BigDecimal.valueOf(1L << 50);

  private static final int CORES_MAX = 1024;

  /**
   * @param shared the Warehouse's pod template
   */
  static TrinoSizing ofWorker(ComputeClusterSpec spec, @Nullable PodTemplate shared) {
    return new TrinoSizing(
        PodResources.resolve(ComputeObjects.DEFAULTS, shared, spec.node(), spec.podTemplate()));
  }

  static TrinoSizing ofCoordinator(ComputeClusterSpec spec, @Nullable PodTemplate shared) {
    Resources own = spec.trinoOrDefault().coordinatorResources();
    if (own == null) {
      return ofWorker(spec, shared);
    }
    PodSettings settings = new PodSettings(own, Map.of(), List.of(), Map.of(), Map.of(), null);
    return new TrinoSizing(PodResources.resolve(ComputeObjects.DEFAULTS, null, settings, null));
  }

  long memoryBytes() {
    return amount(resources.getLimits().get("memory"));
  }

  long heapBytes() {
    return Math.min(memoryBytes() * HEAP_PERCENT_MAX / 100, memoryBytes() - NON_HEAP_BYTES_MIN);
  }

  long queryBytesMax() {
    return heapBytes() * QUERY_PERCENT / 100;
  }

  /** Returns the CPU limit, or else the request, rounded up. */
  int cores() {
    Quantity cpu = resources.getLimits().getOrDefault("cpu", resources.getRequests().get("cpu"));
    return Math.clamp(amount(cpu), 1, CORES_MAX);
  }

  static long diskBytes(ComputeClusterSpec spec) {
    return amount(new Quantity(spec.cache().size()));
  }

  /** Defaults to 0, because Trino 476 can return wrong GROUP BY results when it spills. */
  static long spillBytes(ComputeClusterSpec spec) {
    String spill = spec.limits().spill();
    return spill == null ? 0 : amount(new Quantity(spill));
  }

  /** Returns the size of the file cache, which shrinks to make room for a larger spill limit. */
  static long cacheBytes(ComputeClusterSpec spec) {
    long disk = diskBytes(spec);
    return Math.min(disk * CACHE_PERCENT / 100, disk * USED_PERCENT_MAX / 100 - spillBytes(spec));
  }

  static long amount(Quantity quantity) {
    return Quantity.getAmountInBytes(quantity)
        .min(AMOUNT_MAX)
        .setScale(0, RoundingMode.UP)
        .longValueExact();
  }
}
