package dev.weir.web.api.activity;

import dev.weir.contracts.bill.BillMeasures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The time of the compute pods in a range of UTC days, shared out by use.
 *
 * @param from the first day; later than requested if {@code retentionCut}
 * @param allUsers false if only the caller's own share is included
 * @param currency null without a price
 * @param groups days in order, or else by descending pod time
 * @param omittedGroups number of further groups, which only {@code total} and the CSV file include
 */
public record BillResponse(
    String from,
    String to,
    boolean retentionCut,
    boolean allUsers,
    @Nullable String currency,
    BillMeasures total,
    List<BillGroup> groups,
    int omittedGroups) {
  /** The share of one team, user, cluster, workload, origin or day. */
  public record BillGroup(String key, BillMeasures share) {}
}
