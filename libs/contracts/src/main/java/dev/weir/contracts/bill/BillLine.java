package dev.weir.contracts.bill;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The share of a cluster's UTC day that one kind of work received.
 *
 * @param team a Kubernetes namespace, {@link #NO_TEAM} or {@link #UNUSED}
 * @param user a user name or {@link #UNUSED}; empty in a bill that is not itemized by user
 * @param origin a kind of origin or {@link #UNUSED}
 * @param currency null without a price
 */
public record BillLine(
    LocalDate day,
    String cluster,
    Workload workload,
    String team,
    String user,
    String origin,
    BillMeasures measures,
    @Nullable String currency) {
  public static final String NO_TEAM = "(no team)";

  /** The team, user and origin of {@link Workload#UNUSED}. */
  public static final String UNUSED = "(unused)";
}
