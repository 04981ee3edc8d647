package dev.weir.web.report;

import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.schedule.CronSchedule;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportSubscribers;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ConditionRows;
import dev.weir.report.rows.ReportView;
import dev.weir.web.api.report.ChartValueRange;
import dev.weir.web.api.report.ChartValuesRequest;
import dev.weir.web.api.report.NextRuns;
import dev.weir.web.api.report.ReportingSettings;
import dev.weir.web.api.report.SubscriberCheck;
import dev.weir.web.api.report.SubscriberResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Predicts the behavior of a report that is being edited. Stores nothing. Thread-safe. */
public final class ReportFormService {
  private static final int NEXT_RUNS = 3;
  private static final int CRON_CHARS_MAX = 100;
  private static final int USERS_MAX = 500;

  private final QueryGateway gateway;
  private final ChartSource dashboards;
  private final ChartSource notebooks;
  private final ContentRepository contents;
  private final ReportSubscribers subscribers;
  private final ReportingSettings settings;

  ReportFormService(
      QueryGateway gateway,
      ChartSource dashboards,
      ChartSource notebooks,
      ContentRepository contents,
      ReportSubscribers subscribers,
      ReportingSettings settings) {
    this.gateway = gateway;
    this.dashboards = dashboards;
    this.notebooks = notebooks;
    this.contents = contents;
    this.subscribers = subscribers;
    this.settings = settings;
  }

  public ReportingSettings settings() {
    return settings;
  }

  /**
   * Returns the next times at which a schedule fires.
   *
   * @throws WeirException INVALID_RESOURCE, with a message that names the invalid part
   */
  public NextRuns listNextRuns(String cron, String timeZone) {
    if (cron.length() > CRON_CHARS_MAX || timeZone.length() > CRON_CHARS_MAX) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "The schedule has more than " + CRON_CHARS_MAX + " characters.",
          "Use ranges (1-5) or steps (*/10) instead of long lists.");
    }
    CronSchedule schedule = CronSchedule.parse(cron, CronSchedule.zone(timeZone));
    return new NextRuns(
        Stream.iterate(
                schedule.next(Instant.now()),
                Optional::isPresent,
                time -> time.flatMap(schedule::next))
            .limit(NEXT_RUNS)
            .map(time -> time.orElseThrow().toEpochMilli())
            .toList());
  }

  /**
   * Returns whether each user would receive a report.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the report exists and is not the caller's
   */
  public List<SubscriberResponse> checkSubscribers(Caller caller, SubscriberCheck check) {
    List<String> names = Objects.requireNonNullElse(check.users(), List.of());
    if (names.size() > USERS_MAX || names.stream().anyMatch(Objects::isNull)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'users' must be a list of at most " + USERS_MAX + " names.",
          "Check the users in several requests.");
    }
    // No report has an empty slug, so a new report has no bindings or opt-outs.
    ContentKey report = new ContentKey(caller.tenant(), ContentKind.REPORT, "");
    if (check.report() != null) {
      report = key(caller, ContentKind.REPORT, check.report());
      if (find(report).filter(summary -> summary.isOwnedBy(caller)).isEmpty()) {
        throw ContentWriter.notFound(report);
      }
    }
    ContentSummary content =
        Optional.ofNullable(check.dashboard())
            .map(slug -> key(caller, ContentKind.DASHBOARD, slug))
            .or(
                () ->
                    Optional.ofNullable(check.notebook())
                        .map(slug -> key(caller, ContentKind.NOTEBOOK, slug)))
            .flatMap(this::find)
            .filter(summary -> summary.mayRead(caller))
            .orElse(null);
    return subscribers.resolve(report, names, content).stream()
        .map(subscriber -> new SubscriberResponse(subscriber.name(), subscriber.state()))
        .toList();
  }

  /**
   * Runs a chart's query as the caller, and returns the range of each column that a condition can
   * compare.
   *
   * @throws WeirException BAD_REQUEST, RESOURCE_NOT_FOUND, PERMISSION_DENIED, or the query's error
   */
  public List<ChartValueRange> readChartValues(Caller caller, ChartValuesRequest request) {
    String slug = request.dashboard() == null ? request.notebook() : request.dashboard();
    Map<String, String> filters = Objects.requireNonNullElse(request.filters(), Map.of());
    if (slug == null
        || request.chart() == null
        || filters.values().stream().anyMatch(Objects::isNull)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request needs 'chart' and either 'dashboard' or 'notebook'; filters are strings.",
          "For example: {\"dashboard\": \"on-time\", \"chart\": \"late-share\"}");
    }
    ReportView view = new ReportView(ReportView.Output.ROWS, filters, request.grain(), null);
    QueryRequest query =
        (request.dashboard() == null ? notebooks : dashboards)
            .load(caller, Slug.parse(slug).text(), view, ZonedDateTime.now(ZoneOffset.UTC))
            .query(request.chart());
    ConditionRows result =
        ConditionRows.read(gateway.run(query.withRowsMax(ConditionRows.ROWS_MAX)));
    return ConditionRows.numericColumns(result.columns()).stream()
        .map(column -> range(result, column))
        .toList();
  }

  private static ChartValueRange range(ConditionRows result, int column) {
    DoubleSummaryStatistics values =
        result.rows().stream()
            .map(row -> row.get(column))
            .filter(cell -> !cell.isNull())
            .mapToDouble(cell -> cell.asDouble(Double.NaN))
            .filter(Double::isFinite)
            .summaryStatistics();
    boolean empty = values.getCount() == 0;
    return new ChartValueRange(
        result.columns().get(column).name(),
        empty ? null : values.getMin(),
        empty ? null : values.getMax());
  }

  private Optional<ContentSummary> find(ContentKey key) {
    return contents.find(key).map(StoredContent::summary);
  }

  private static ContentKey key(Caller caller, ContentKind kind, String slug) {
    return new ContentKey(caller.tenant(), kind, Slug.parse(slug).text());
  }
}
