package dev.weir.contracts.query;

/**
 * A stage of a query on a Trino cluster: a part of the plan that runs in parallel on several nodes.
 *
 * @param id 0 for the stage that returns the result
 * @param nodes number of nodes that ran tasks of the stage
 * @param splits number of units of work
 * @param rowsRead rows read from tables and from other stages; 0 if a row filter applies
 * @param bytesRead size of those rows; 0 if a row filter applies
 * @param cpuMicros CPU time on all nodes
 */
public record QueryStage(
    int id, int nodes, int splits, long rowsRead, long bytesRead, long cpuMicros) {
  /** Returns a copy for a user who is subject to a row filter. */
  public QueryStage withoutCounts() {
    return new QueryStage(id, nodes, 0, 0, 0, cpuMicros);
  }
}
