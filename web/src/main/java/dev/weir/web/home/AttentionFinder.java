package dev.weir.web.home;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.Excerpts;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.notebook.NotebookComment;
import dev.weir.database.notebook.NotebookCommentRepository;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.database.report.ReportRun;
import dev.weir.web.api.home.AttentionItem;
import dev.weir.web.api.report.ReportSummary;
import dev.weir.web.content.ContentHealth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the failed reports, mentions and failing content on a user's home page. Thread-safe. */
public final class AttentionFinder {
  private static final int ITEMS_MAX = 20;
  private static final int EXCERPT_MAX = 200;

  private final ContentHealth health;
  private final NotebookCommentRepository comments;
  private final NotebookRunRepository runs;

  public AttentionFinder(ContentHealth health, MetadataDatabase database) {
    this.health = health;
    this.comments = new NotebookCommentRepository(database);
    this.runs = new NotebookRunRepository(database);
  }

  /**
   * The problems of one user.
   *
   * @param failing all failing dashboards and notebooks, even if {@code items} is cut
   */
  record Attention(List<AttentionItem> items, Set<ContentKey> failing) {}

  /** Returns the problems among the content and the reports that the caller may view. */
  Attention find(Caller caller, List<ContentSummary> content, List<ReportSummary> reports) {
    List<AttentionItem> items = new ArrayList<>();
    for (ReportSummary report : reports) {
      if (hasFailed(report)) {
        items.add(
            new AttentionItem(
                "The report “" + report.title() + "” failed",
                Excerpts.of(report.lastRun().message(), EXCERPT_MAX),
                "/reports/" + report.slug()));
      }
    }
    Map<ContentKey, ContentSummary> byKey = new HashMap<>();
    content.forEach(summary -> byKey.put(summary.key(), summary));
    for (NotebookComment comment : comments.listMentions(caller, ITEMS_MAX)) {
      ContentSummary notebook =
          byKey.get(new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, comment.slug()));
      if (notebook != null) {
        items.add(mention(notebook, comment));
      }
    }
    Map<String, Long> failedRuns = runs.listFailureTimes(caller.tenant());
    Set<ContentKey> failing = new HashSet<>();
    for (ContentSummary summary : content) {
      Optional<String> problem =
          health.findProblem(caller, summary.key()).or(() -> findFailedRun(summary, failedRuns));
      if (problem.isPresent()) {
        failing.add(summary.key());
        String path = summary.key().kind() == ContentKind.DASHBOARD ? "/d/" : "/n/";
        items.add(
            new AttentionItem(
                "“" + summary.title() + "” is failing",
                problem.get(),
                path + summary.key().slug()));
      }
    }
    return new Attention(items.stream().limit(ITEMS_MAX).toList(), failing);
  }

  static boolean hasFailed(ReportSummary report) {
    return report.lastRun() != null && report.lastRun().state() == ReportRun.State.FAILED;
  }

  /** Ignores a run that failed before the notebook's SQL or schedule was last changed. */
  private static Optional<String> findFailedRun(
      ContentSummary summary, Map<String, Long> failedRuns) {
    boolean failed =
        summary.key().kind() == ContentKind.NOTEBOOK
            && failedRuns.getOrDefault(summary.key().slug(), 0L)
                > summary.authorship().epochMillis();
    return failed ? Optional.of("Its last scheduled run failed.") : Optional.empty();
  }

  private static AttentionItem mention(ContentSummary notebook, NotebookComment comment) {
    return new AttentionItem(
        Ids.name(comment.author()) + " mentioned you in “" + notebook.title() + "”",
        Excerpts.of(comment.text(), EXCERPT_MAX),
        "/n/" + comment.slug() + "#" + comment.cell());
  }
}
