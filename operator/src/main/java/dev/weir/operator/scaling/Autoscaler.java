package dev.weir.operator.scaling;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Scales each ComputeCluster with {@code autoscaling} to match its demand. A node is removed only
 * after it has been drained. Thread-safe, but calls for the same cluster must not overlap.
 */
public final class Autoscaler {
  /** The polling interval while nodes are draining. */
  private static final Duration SOON = Duration.ofSeconds(1);

  /** The polling interval while the cluster is above its minimum size. */
  private static final Duration LATER = Duration.ofSeconds(5);

  private static final Duration SELDOM = Duration.ofSeconds(30);

  /** How long a busy cluster's query counts stay in its status; limits the rate of writes. */
  public static final Duration SAMPLE_PERIOD = Duration.ofSeconds(5);

  private static final int CLUSTERS_MAX = 10_000;

  private final DemandFeed feed;
  private final ComputeNodes nodes;
  private final DeletionCosts costs;
  private final Duration window;
  private final Map<String, State> states =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, State> eldest) {
          return size() > CLUSTERS_MAX;
        }
      };

  /** The scaling state of a cluster. Losing it on a restart only delays scale-down. */
  private static final class State {
    private final NeededHistory history;

    /** Whether any node may be marked as draining. Initially true, because the state is unknown. */
    private boolean marked = true;

    private Demand sample = Demand.UNKNOWN;
    private long sampledNanos;

    State(Duration window) {
      this.history = new NeededHistory(window);
    }

    Demand sample(Demand demand) {
      if (sample.wanted() == 0 || System.nanoTime() - sampledNanos >= SAMPLE_PERIOD.toNanos()) {
        sample = demand;
        sampledNanos = System.nanoTime();
      }
      return sample;
    }
  }

  /**
   * @param window how long a cluster must be underused before it is scaled down
   */
  public Autoscaler(DemandFeed feed, ComputeNodes nodes, DeletionCosts costs, Duration window) {
    this.feed = feed;
    this.nodes = nodes;
    this.costs = costs;
    this.window = window;
  }

  /**
   * Evaluates a cluster's demand and decides its node count.
   *
   * @param cluster a cluster with {@code autoscaling}
   * @param now the current desired node count; null if the workload has never been created
   * @param selector the label selector of the cluster's pods
   * @param ordered whether pods are removed in ordinal order, as in a StatefulSet
   */
  public Scaling look(
      ComputeCluster cluster,
      Warehouse warehouse,
      @Nullable Integer now,
      Map<String, String> selector,
      boolean ordered) {
    Autoscaling settings = Objects.requireNonNull(cluster.getSpec().autoscaling());
    String name = cluster.getMetadata().getName();
    Demand demand = feed.of(WarehouseNames.of(warehouse), name);
    State state = state(cluster.getMetadata().getUid());
    if (now == null) {
      // Start with at least one node, so that the user sees that the new cluster works.
      return new Scaling(Math.max(1, settings.min()), null, null, LATER);
    }
    long nanos = System.nanoTime();
    state.history.add(nanos, demand.complete() ? ScalingRule.needed(settings, demand) : now);
    ScalingRule.Decision decision =
        ScalingRule.decide(settings, now, demand, state.history.peak(nanos));
    String waiting = drain(cluster, warehouse, now, decision.nodes(), selector, ordered, state);
    if (waiting != null) {
      return new Scaling(now, null, waiting, SOON);
    }
    boolean mayLose = decision.nodes() > settings.min();
    Duration again = state.marked ? SOON : mayLose ? LATER : SELDOM;
    return new Scaling(decision.nodes(), decision.reason(), null, again);
  }

  /** Returns the demand to report in a cluster's status, whether or not it is autoscaled. */
  public Demand sample(ComputeCluster cluster, Warehouse warehouse) {
    return state(cluster.getMetadata().getUid())
        .sample(feed.of(WarehouseNames.of(warehouse), cluster.getMetadata().getName()));
  }

  private State state(String uid) {
    synchronized (states) {
      return states.computeIfAbsent(uid, key -> new State(window));
    }
  }

  /**
   * Drains the excess nodes. Returns what blocks scaling down to {@code wanted} nodes, or null if
   * nothing does.
   */
  private @Nullable String drain(
      ComputeCluster cluster,
      Warehouse warehouse,
      int now,
      int wanted,
      Map<String, String> selector,
      boolean ordered,
      State state) {
    if (wanted >= now && !state.marked) {
      return null;
    }
    DrainPlan plan;
    try {
      plan =
          nodes.keep(
              WarehouseNames.of(warehouse),
              warehouse.getSpec().meta().replicas(),
              cluster.getMetadata().getName(),
              wanted,
              ordered);
    } catch (WeirException e) {
      // Without meta, there is no way to know whether a node is idle.
      return wanted < now ? "meta is unavailable: " + e.getMessage() : null;
    }
    state.marked = !plan.going().isEmpty();
    if (wanted >= now) {
      return null;
    }
    if (!plan.free()) {
      return "%d nodes are finishing their queries before they are removed"
          .formatted(plan.going().size());
    }
    if (!ordered) {
      costs.goFirst(
          cluster.getMetadata().getNamespace(),
          selector,
          plan.going().stream().map(ComputeNode::getHost).toList());
    }
    return null;
  }
}
