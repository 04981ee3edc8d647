package dev.weir.web.usage;

import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.crds.cost.Cost;
import dev.weir.database.activity.QueryHistory;
import dev.weir.database.activity.UsageFilter;
import dev.weir.database.activity.UsageRepository;
import dev.weir.database.activity.UsageSums;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.report.document.Document;
import dev.weir.web.api.activity.UsageGroup;
import dev.weir.web.api.activity.UsageMeasures;
import dev.weir.web.api.activity.UsagePrice;
import dev.weir.web.api.activity.UsageResponse;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports resource usage and its cost from the totals behind SHOW USAGE. Administrators see the
 * usage of all users, and other users their own. Thread-safe.
 */
public final class UsageService {
  /** The length of the default range, and of the period that a status covers. */
  public static final int DEFAULT_DAYS = 30;

  static final int GROUPS_MAX = 500;
  private static final int COST_SCALE = 9;
  private static final double MICROS_PER_SECOND = 1e6;
  private static final BigDecimal MICROS_PER_HOUR = BigDecimal.valueOf(3_600_000_000L);

  private final QueryHistory history;
  private final UsageRepository usage;
  private final PriceService prices;
  private final ContentRepository content;
  private final InstantSource clock;

  public UsageService(
      QueryHistory history,
      UsageRepository usage,
      PriceService prices,
      ContentRepository content,
      InstantSource clock) {
    this.history = history;
    this.usage = usage;
    this.prices = prices;
    this.content = content;
    this.clock = clock;
  }

  /**
   * Returns the usage in a range of days.
   *
   * @throws WeirException BAD_REQUEST if the range has no day within the retention period
   */
  public UsageResponse read(Caller caller, UsageRequest request) {
    return read(caller, request, GROUPS_MAX);
  }

  /** Like {@link #read}, as a CSV file with every group. */
  public Document download(Caller caller, UsageRequest request) {
    return UsageCsv.write(read(caller, request, Integer.MAX_VALUE), request.by());
  }

  /** Returns the usage of the current day by cluster. */
  public UsageResponse readToday(Caller caller) {
    return read(
        caller,
        new UsageRequest(today(), null, UsageGrouping.CLUSTER, null, null, null, null),
        Integer.MAX_VALUE);
  }

  private UsageResponse read(Caller caller, UsageRequest request, int groupsMax) {
    UsageFilter filter = toFilter(caller, request, today());
    history.flush();
    UsageRepository.Breakdown found = usage.breakDown(filter, request.by().dimension());
    UsagePrice price = prices.find(caller.tenant());
    List<UsageGroup> days = days(filter, found.days(), price);
    List<UsageGroup> groups =
        request.by() == UsageGrouping.DAY
            ? days
            : groups(found.groups(), listViewable(caller, request.by()), price);
    return new UsageResponse(
        filter.from().toString(),
        filter.to().toString(),
        "UTC",
        UsageRepository.RETENTION_DAYS,
        isCut(request, filter),
        caller.admin(),
        price,
        measures(found.total(), price),
        groups.stream().limit(groupsMax).toList(),
        Math.max(0, groups.size() - groupsMax),
        days);
  }

  /** Restricts a request to the retained days and to the usage that the caller may see. */
  static UsageFilter toFilter(Caller caller, UsageRequest request, LocalDate today) {
    LocalDate oldest = today.minusDays(UsageRepository.RETENTION_DAYS);
    LocalDate to = request.to() == null || request.to().isAfter(today) ? today : request.to();
    LocalDate from = request.from() == null ? to.minusDays(DEFAULT_DAYS - 1) : request.from();
    if (from.isAfter(to) || to.isBefore(oldest)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The range from %s to %s has no day for which usage is retained.".formatted(from, to),
          "Choose days from %s to %s, the first one before the last.".formatted(oldest, today));
    }
    return new UsageFilter(
        caller.tenant(),
        from.isBefore(oldest) ? oldest : from,
        to,
        caller.admin() ? null : caller.id(),
        request.user(),
        request.cluster(),
        request.origin(),
        request.name());
  }

  static boolean isCut(UsageRequest request, UsageFilter filter) {
    return Objects.requireNonNullElse(request.from(), filter.to().minusDays(DEFAULT_DAYS - 1))
        .isBefore(filter.from());
  }

  private static List<UsageGroup> days(
      UsageFilter filter, Map<String, UsageSums> found, @Nullable UsagePrice price) {
    return filter
        .from()
        .datesUntil(filter.to().plusDays(1))
        .map(LocalDate::toString)
        .map(
            day ->
                new UsageGroup(
                    day, null, null, measures(found.getOrDefault(day, UsageSums.ZERO), price)))
        .toList();
  }

  private static List<UsageGroup> groups(
      Map<String, UsageSums> found,
      Map<String, ContentSummary> objects,
      @Nullable UsagePrice price) {
    return found.entrySet().stream()
        .sorted(
            Map.Entry.comparingByValue(
                Comparator.comparingLong(UsageSums::cpuMicros)
                    .thenComparingLong(UsageSums::queries)
                    .reversed()))
        .map(
            group -> {
              ContentSummary object = objects.get(group.getKey());
              return new UsageGroup(
                  group.getKey(),
                  object == null ? null : object.key().slug(),
                  object == null ? null : object.title(),
                  measures(group.getValue(), price));
            })
        .toList();
  }

  /** Returns the objects of a grouping that the caller may view, by {@code namespace/name}. */
  private Map<String, ContentSummary> listViewable(Caller caller, UsageGrouping by) {
    return by.origin() == null
        ? Map.of()
        : content.list(caller.tenant(), ContentKind.valueOf(by.name())).stream()
            .filter(summary -> summary.mayRead(caller))
            .collect(
                Collectors.toMap(
                    summary -> Slug.parse(summary.key().slug()).label(), summary -> summary));
  }

  /**
   * Returns the cost of a dashboard or report, for all of its users. It does not wait for buffered
   * history entries, because every opening of a dashboard by its editors calls it.
   */
  Cost cost(String tenant, Origin.Kind kind, Slug slug) {
    LocalDate today = today();
    UsageFilter filter =
        new UsageFilter(
            tenant, today.minusDays(DEFAULT_DAYS - 1), today, null, null, null, kind, slug.label());
    UsagePrice price = prices.find(tenant);
    UsageMeasures total = measures(usage.sum(filter), price);
    return new Cost(
        DEFAULT_DAYS,
        total.queries(),
        total.cpuSeconds(),
        total.cost(),
        price == null ? null : price.currency());
  }

  /** Compares the owner's ID, because a new user can have the name of a dropped owner. */
  boolean isOwner(Caller caller, ContentKind kind, String slug) {
    return content
        .find(new ContentKey(caller.tenant(), kind, slug))
        .filter(stored -> stored.summary().isOwnedBy(caller))
        .isPresent();
  }

  /** Converts sums to measures. The cost is rounded to nine decimal places. */
  public static UsageMeasures measures(UsageSums sums, @Nullable UsagePrice price) {
    return new UsageMeasures(
        sums.queries(),
        sums.failedQueries(),
        sums.cacheHits(),
        sums.unmeasuredQueries(),
        sums.rowsReturned(),
        sums.bytesScanned(),
        sums.cpuMicros() / MICROS_PER_SECOND,
        price == null
            ? null
            : BigDecimal.valueOf(price.cpuHour())
                .multiply(BigDecimal.valueOf(sums.cpuMicros()))
                .divide(MICROS_PER_HOUR, COST_SCALE, RoundingMode.HALF_EVEN)
                .doubleValue());
  }

  private LocalDate today() {
    return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
  }
}
