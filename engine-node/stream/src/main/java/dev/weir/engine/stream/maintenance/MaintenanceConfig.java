package dev.weir.engine.stream.maintenance;

import java.time.Duration;

/**
 * The timing of the maintenance of streamed tables.
 *
 * @param planInterval the minimum time between two checks of a table
 * @param idleAfter the minimum time without a commit after which a table gets its final merges
 * @param sweepInterval the interval at which holds are published and files are deleted
 * @param holdAge the age from which a running statement holds its snapshots
 * @param thinInterval the minimum time between two commits that remove snapshots
 * @param recent how long every snapshot is retained after it was replaced. It must exceed {@code
 *     holdAge} plus {@code sweepInterval}
 * @param snapshotsMin the number of newest snapshots that are always retained
 * @param deleteDelay how long the files of a removed snapshot remain, for readers that hold
 *     nothing: other engines and backups
 */
public record MaintenanceConfig(
    Duration planInterval,
    Duration idleAfter,
    Duration sweepInterval,
    Duration holdAge,
    Duration thinInterval,
    Duration recent,
    int snapshotsMin,
    Duration deleteDelay) {
  public static final MaintenanceConfig DEFAULT =
      new MaintenanceConfig(
          Duration.ofSeconds(2),
          Duration.ofSeconds(15),
          Duration.ofSeconds(20),
          Duration.ofSeconds(45),
          Duration.ofSeconds(30),
          Duration.ofMinutes(2),
          100,
          Duration.ofMinutes(15));
}
