package dev.weir.web.api.activity;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The usage in a range of days.
 *
 * @param from the first day, in ISO 8601; later than requested if {@code retentionCut}
 * @param to the last day, inclusive; today at the latest
 * @param timeZone the zone of all days, always UTC
 * @param retentionCut whether the requested range begins before the retention period
 * @param allUsers false if only the caller's own usage is included
 * @param price null if none is set
 * @param groups days in order, or else by descending CPU time
 * @param omittedGroups number of further groups, which only {@code total} and the CSV file include
 * @param days every day of the range, in order
 */
public record UsageResponse(
    String from,
    String to,
    String timeZone,
    int retentionDays,
    boolean retentionCut,
    boolean allUsers,
    @Nullable UsagePrice price,
    UsageMeasures total,
    List<UsageGroup> groups,
    int omittedGroups,
    List<UsageGroup> days) {}
