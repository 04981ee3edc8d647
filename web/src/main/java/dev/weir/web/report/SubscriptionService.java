package dev.weir.web.report;

import dev.weir.content.ContentCache;
import dev.weir.content.ObjectLabel;
import dev.weir.content.ResourceDocument;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.DraftMark;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.schedule.CronSchedule;
import dev.weir.crds.schedule.Schedule;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.report.ReportSubscribers;
import dev.weir.database.report.Subscriber;
import dev.weir.database.schedule.ScheduleRepository;
import dev.weir.report.rows.ReportTarget;
import dev.weir.web.api.report.SubscriptionResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows users the reports that name them as a recipient, and lets them opt out. Thread-safe. */
public final class SubscriptionService {
  private final ContentCache<Report> reports;
  private final ContentRepository contents;
  private final ScheduleRepository schedules;
  private final ReportSubscribers subscribers;
  private final AuditLog audit;
  private final InstantSource clock;

  SubscriptionService(
      ContentCache<Report> reports,
      ContentRepository contents,
      ScheduleRepository schedules,
      ReportSubscribers subscribers,
      AuditLog audit,
      InstantSource clock) {
    this.reports = reports;
    this.contents = contents;
    this.schedules = schedules;
    this.subscribers = subscribers;
    this.audit = audit;
    this.clock = clock;
  }

  /** Lists the caller's subscriptions, including those that they opted out of, sorted by title. */
  public List<SubscriptionResponse> list(Caller caller) {
    return reports.list(caller.tenant()).stream()
        .flatMap(summary -> find(caller, summary.key().slug()).stream())
        .sorted(Comparator.comparing(SubscriptionResponse::title, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  /**
   * Stores or withdraws the caller's opt-out.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if no such report names the caller
   */
  public SubscriptionResponse update(Caller caller, String slug, boolean subscribed) {
    String text = Slug.parse(slug).text();
    SubscriptionResponse unused = require(caller, text);
    subscribers.setSubscribed(
        new ContentKey(caller.tenant(), ContentKind.REPORT, text), caller, subscribed);
    audit.record(
        caller,
        subscribed ? "subscribe" : "unsubscribe",
        ObjectLabel.of(ContentKind.REPORT, text),
        AuditLog.OK);
    return require(caller, text);
  }

  private SubscriptionResponse require(Caller caller, String slug) {
    return find(caller, slug)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "You are not a recipient of a report '" + slug + "'.",
                    "List your subscriptions with GET /api/v1/subscriptions."));
  }

  private Optional<SubscriptionResponse> find(Caller caller, String slug) {
    return reports
        .find(caller.tenant(), slug)
        .filter(entry -> entry.parsed().getSpec().subscriberNames().contains(caller.principal()))
        .filter(entry -> !DraftMark.isDraft(ResourceDocument.read(entry.stored().resource())))
        .map(entry -> toResponse(caller, entry.stored(), entry.parsed()));
  }

  /** Returns null if the report names an earlier user with the caller's name. */
  private @Nullable SubscriptionResponse toResponse(
      Caller caller, StoredContent stored, Report report) {
    ContentSummary content =
        new ReportTarget(contents, Referrer.of(stored.summary()), report).content().orElse(null);
    Subscriber subscriber =
        subscribers.resolve(stored.key(), List.of(caller.principal()), content).getFirst();
    if (subscriber.user() == null || !subscriber.user().id().equals(caller.id())) {
      return null;
    }
    ReportSpec spec = report.getSpec();
    Schedule schedule = spec.schedule();
    boolean suspended = spec.suspend() || schedules.isSuspendedByRestore(stored.key());
    return new SubscriptionResponse(
        stored.key().slug(),
        spec.title(),
        stored.summary().owner(),
        spec.format(),
        spec.condition() != null,
        suspended,
        schedule == null ? null : schedule.cron(),
        schedule == null ? null : schedule.timeZone(),
        schedule == null || suspended
            ? null
            : CronSchedule.of(schedule)
                .next(clock.instant())
                .map(Instant::toEpochMilli)
                .orElse(null),
        subscriber.state(),
        content == null || !content.mayRead(caller) ? null : link(content.key()));
  }

  private static String link(ContentKey key) {
    return (key.kind() == ContentKind.DASHBOARD ? "/d/" : "/n/") + key.slug();
  }
}
