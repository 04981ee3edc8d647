package dev.weir.web.usage;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.database.activity.UsageFilter;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A request for usage. A null filter matches all usage.
 *
 * @param from the first UTC day; null for a range of {@link UsageService#DEFAULT_DAYS}
 * @param to the last UTC day, inclusive; null for today
 * @param name {@code namespace/name} of the dashboard, notebook or report that is the origin
 */
public record UsageRequest(
    @Nullable LocalDate from,
    @Nullable LocalDate to,
    UsageGrouping by,
    @Nullable String user,
    @Nullable String cluster,
    Origin.@Nullable Kind origin,
    @Nullable String name) {
  /** Rejects contradictory components with BAD_REQUEST. */
  public UsageRequest {
    if (by.origin() != null && origin != null && origin != by.origin()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Usage of the origin " + origin + " cannot be grouped by " + by.label() + ".",
          "Omit 'origin', or choose another grouping.");
    }
    origin = by.origin() == null ? origin : by.origin();
    if (name != null && (origin == null || !UsageFilter.CONTENT_ORIGINS.contains(origin))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Usage is recorded by name only for dashboards, notebooks and reports.",
          "Set 'origin' to DASHBOARD, NOTEBOOK or REPORT, or omit 'name'.");
    }
  }
}
