package dev.weir.web.usage;

import dev.weir.contracts.query.Origin;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A request for the bill. The range and the filters are those of {@link UsageRequest}, and a team.
 */
public record BillRequest(
    @Nullable LocalDate from,
    @Nullable LocalDate to,
    BillGrouping by,
    @Nullable String team,
    @Nullable String user,
    @Nullable String cluster,
    Origin.@Nullable Kind origin) {
  UsageRequest scope() {
    return new UsageRequest(from, to, UsageGrouping.DAY, user, cluster, origin, null);
  }
}
