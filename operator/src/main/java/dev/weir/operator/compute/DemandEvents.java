package dev.weir.operator.compute;

import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.scaling.AggregateDemand;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import java.util.Set;

/**
 * An event source that triggers an immediate reconcile of a ComputeCluster when its demand rises.
 * Thread-safe.
 */
public final class DemandEvents extends AbstractEventSource<AggregateDemand, ComputeCluster> {
  public DemandEvents() {
    super(AggregateDemand.class, "demand");
  }

  /** Signals that the cluster's demand has risen. */
  public void onDemandIncrease(String namespace, String cluster) {
    if (isRunning()) {
      getEventHandler().handleEvent(new Event(new ResourceID(cluster, namespace)));
    }
  }

  /**
   * Returns an empty set, because the autoscaler reads the demand directly from the {@code
   * DemandFeed}.
   */
  @Override
  public Set<AggregateDemand> getSecondaryResources(ComputeCluster cluster) {
    return Set.of();
  }
}
