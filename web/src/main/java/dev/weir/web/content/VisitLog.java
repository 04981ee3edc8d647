package dev.weir.web.content;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.content.ObjectLabel;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.content.FavoriteAndVisitRepository;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.ContentUseRepository;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which user opened which object, for the home page, search ranking and the audit log, at
 * most once a minute per user and object. A failure to record is logged and does not fail the read.
 * Thread-safe.
 */
public final class VisitLog {
  private static final Logger LOG = LoggerFactory.getLogger(VisitLog.class);
  private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(1);
  private static final long RECENT_VISITS_MAX = 100_000;

  /** The kinds in the list of recent visits. */
  private static final Set<ContentKind> LISTED =
      Set.of(ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.TABLE);

  private final FavoriteAndVisitRepository marks;
  private final ContentUseRepository uses;
  private final AuditLog audit;
  private final InstantSource clock;
  private final Cache<Visit, Boolean> recentVisits =
      Caffeine.newBuilder()
          .maximumSize(RECENT_VISITS_MAX)
          .expireAfterWrite(DEDUPLICATION_WINDOW)
          .build();

  public VisitLog(
      FavoriteAndVisitRepository marks,
      ContentUseRepository uses,
      AuditLog audit,
      InstantSource clock) {
    this.marks = marks;
    this.uses = uses;
    this.audit = audit;
    this.clock = clock;
  }

  private record Visit(String tenant, String principal, ContentKind kind, String slug) {}

  /** Records that the caller opened an object. */
  public void visit(Caller caller, ContentKind kind, String slug) {
    if (caller.viewer() != null) {
      audit.recordOnce(caller, "view", ObjectLabel.of(kind, slug), AuditLog.OK);
      return;
    }
    Visit visit = new Visit(caller.tenant(), caller.id(), kind, slug);
    if (recentVisits.asMap().putIfAbsent(visit, true) != null) {
      return;
    }
    if (kind != ContentKind.QUERY) {
      audit.record(caller, "view", ObjectLabel.of(kind, slug), AuditLog.OK);
    }
    try {
      uses.addVisit(caller, kind, slug, clock.millis());
      if (LISTED.contains(kind)) {
        marks.recordVisit(caller, kind, slug, clock.millis());
      }
    } catch (WeirException e) {
      recentVisits.invalidate(visit);
      LOG.atWarn().addKeyValue("slug", slug).setCause(e).log("failed to record visit");
    }
  }

  /**
   * Forgets the recent visits to a deleted object. Otherwise the once-a-minute limit could suppress
   * the first visit to a new object of the same name.
   */
  public void invalidate(String tenant, ContentKind kind, String slug) {
    recentVisits
        .asMap()
        .keySet()
        .removeIf(
            visit ->
                visit.kind() == kind && visit.slug().equals(slug) && visit.tenant().equals(tenant));
  }
}
