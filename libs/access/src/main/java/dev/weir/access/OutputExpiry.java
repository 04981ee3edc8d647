package dev.weir.access;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.sql.TimeCalls;
import dev.weir.sql.TokenSpan;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether time alone can have ended a user's access to a stored output. Stateless. */
final class OutputExpiry {
  /**
   * The time for fetching and paging a new result. Under a sliding window, some row expires before
   * the first page is requested.
   */
  private static final Duration FETCH_PERIOD = Duration.ofMinutes(5);

  private OutputExpiry() {}

  /**
   * Returns whether the output of a query that ran from {@code start} to {@code end} needs a check.
   */
  static boolean isPossible(
      Policy policy, OutputAccess.@Nullable Start start, Instant end, Instant now) {
    if (now.isBefore(end.plus(FETCH_PERIOD))) {
      return false;
    }
    List<TokenSpan> timed =
        EntitlementSql.expressions(policy).map(TokenSpan::of).filter(TimeCalls::occurIn).toList();
    boolean constant =
        start != null && isToday(start, now) && timed.stream().allMatch(TimeCalls::useOnlyDate);
    return !timed.isEmpty() && !constant;
  }

  private static boolean isToday(OutputAccess.Start start, Instant now) {
    ZoneId zone = ZoneId.of(start.timeZone());
    return LocalDate.ofInstant(Instant.ofEpochMilli(start.epochMillis()), zone)
        .equals(LocalDate.ofInstant(now, zone));
  }
}
