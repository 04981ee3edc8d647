package dev.weir.web.api.report;

import java.util.List;

/**
 * The next times at which a schedule fires.
 *
 * @param epochMillis the times, in ascending order
 */
public record NextRuns(List<Long> epochMillis) {}
