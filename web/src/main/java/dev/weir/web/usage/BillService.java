package dev.weir.web.usage;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BillMeasures;
import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.activity.BillReader;
import dev.weir.database.activity.PodTimeRepository;
import dev.weir.database.activity.QueryHistory;
import dev.weir.database.activity.UsageFilter;
import dev.weir.report.document.Document;
import dev.weir.web.api.activity.BillResponse;
import dev.weir.web.api.activity.BillResponse.BillGroup;
import dev.weir.web.session.Administrators;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the bill, and receives the pod time in it. A user who is not an administrator sees only
 * that user's share. Thread-safe.
 */
public final class BillService {
  /** A reading from the future would make all readings until then appear late. */
  private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(10);

  private static final Instant EARLIEST = Instant.parse("2020-01-01T00:00:00Z");
  private static final double SECONDS_MAX = 1e14;
  private static final Pattern CLUSTER = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");

  private final QueryHistory history;
  private final BillReader bill;
  private final PodTimeRepository podTime;
  private final InstantSource clock;

  public BillService(
      QueryHistory history, BillReader bill, PodTimeRepository podTime, InstantSource clock) {
    this.history = history;
    this.bill = bill;
    this.podTime = podTime;
    this.clock = clock;
  }

  /**
   * Returns the bill in a range of days.
   *
   * @throws WeirException BAD_REQUEST if the range has no day within the retention period
   */
  public BillResponse read(Caller caller, BillRequest request) {
    return read(caller, request, UsageService.GROUPS_MAX);
  }

  /** Like {@link #read}, as a CSV file with every group. */
  public Document download(Caller caller, BillRequest request) {
    return UsageCsv.write(read(caller, request, Integer.MAX_VALUE), request.by());
  }

  private BillResponse read(Caller caller, BillRequest request, int groupsMax) {
    UsageFilter filter =
        UsageService.toFilter(
            caller, request.scope(), LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
    history.flush();
    List<BillLine> lines = bill.list(filter, request.by() == BillGrouping.USER);
    Map<String, BillMeasures> shares = new TreeMap<>();
    lines.stream()
        .filter(line -> request.team() == null || line.team().equals(request.team()))
        .forEach(
            line -> shares.merge(request.by().keyOf(line), line.measures(), BillMeasures::plus));
    Comparator<BillGroup> order =
        request.by() == BillGrouping.DAY
            ? Comparator.comparing(BillGroup::key)
            : Comparator.comparingDouble(group -> -group.share().podSeconds());
    return new BillResponse(
        filter.from().toString(),
        filter.to().toString(),
        UsageService.isCut(request.scope(), filter),
        caller.admin(),
        lines.isEmpty() ? null : lines.getFirst().currency(),
        shares.values().stream().reduce(BillMeasures.ZERO, BillMeasures::plus),
        shares.entrySet().stream()
            .map(each -> new BillGroup(each.getKey(), each.getValue()))
            .sorted(order)
            .limit(groupsMax)
            .toList(),
        Math.max(0, shares.size() - groupsMax));
  }

  /**
   * Returns the last reading of a cluster.
   *
   * @throws WeirException PERMISSION_DENIED, RESOURCE_NOT_FOUND
   */
  public PodTimeReading readPodTime(Caller caller, String cluster) {
    Administrators.require(caller, "read the pod time of clusters");
    return podTime
        .find(caller.tenant(), cluster)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "No pod time is recorded for cluster '" + cluster + "'.",
                    "Check the name, or try again a minute after the cluster's first pod has started."));
  }

  /**
   * Adds the time since a cluster's previous reading to the bill.
   *
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST
   */
  public PodTimeReading putPodTime(
      Caller caller, String cluster, @Nullable PodTimeReading reading) {
    Administrators.require(caller, "report the pod time of clusters");
    if (reading == null || !CLUSTER.matcher(cluster).matches() || !isValid(reading)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The cluster name, a counter or a time of the reading is invalid.",
          "Send counters of zero or more, and a time between 'sinceEpochMillis' and now. Check the sender's clock.");
    }
    podTime.put(caller.tenant(), cluster, reading);
    return readPodTime(caller, cluster);
  }

  private boolean isValid(PodTimeReading reading) {
    return reading.sinceEpochMillis() >= EARLIEST.toEpochMilli()
        && reading.timeEpochMillis() >= reading.sinceEpochMillis()
        && reading.timeEpochMillis() <= clock.millis() + CLOCK_SKEW_MAX.toMillis()
        && Stream.of(reading.podSeconds(), reading.coreSeconds())
            .allMatch(seconds -> seconds >= 0 && seconds <= SECONDS_MAX);
  }
}
