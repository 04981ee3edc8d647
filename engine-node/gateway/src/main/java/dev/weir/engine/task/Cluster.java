package dev.weir.engine.task;

import java.util.function.IntSupplier;

/**
 * A gateway's view of a ComputeCluster.
 *
 * @param name the ComputeCluster's name
 * @param admission limits the cluster's concurrent queries
 * @param runner executes the cluster's queries, unless its engine is Trino
 * @param nodes supplies the number of nodes that accept queries
 * @param expected the queries that have not arrived yet
 */
public record Cluster(
    String name,
    AdmissionController admission,
    StatementRunner runner,
    IntSupplier nodes,
    ExpectedDemand expected) {

  /** Creates a cluster that expects no query yet. */
  public Cluster(
      String name, AdmissionController admission, StatementRunner runner, IntSupplier nodes) {
    this(name, admission, runner, nodes, new ExpectedDemand(System::nanoTime));
  }

  /** Returns the current demand on the cluster. */
  public DemandSnapshot demand() {
    int ready = nodes.getAsInt();
    int queued = admission.queued();
    return new DemandSnapshot(name, queued, admission.running(), ready == 0 ? queued : 0, ready);
  }
}
