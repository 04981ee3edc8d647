package dev.weir.web.trash;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the reports that fail while a dashboard or notebook is in the trash. */
final class DependentReports {
  private static final int TITLES_MAX = 10;

  private DependentReports() {}

  /** Returns the warning for an object that is still stored, or null if no report sends it. */
  static @Nullable String describe(ContentRepository contents, Caller caller, ContentKey key) {
    List<ContentSummary> reports =
        contents
            .find(key)
            .map(
                stored ->
                    new ContentReferences(contents)
                        .listReferrers(ContentKind.REPORT, stored.summary()))
            .orElse(List.of());
    if (reports.isEmpty()) {
      return null;
    }
    List<ContentSummary> visible =
        reports.stream().filter(report -> report.mayRead(caller)).toList();
    List<String> parts = new ArrayList<>();
    visible.stream().limit(TITLES_MAX).forEach(report -> parts.add("'" + report.title() + "'"));
    if (visible.size() > TITLES_MAX) {
      parts.add((visible.size() - TITLES_MAX) + " more");
    }
    int hidden = reports.size() - visible.size();
    if (hidden > 0) {
      parts.add(hidden == 1 ? "1 report of another user" : hidden + " reports of other users");
    }
    return "Reports that send this %s fail until it is restored: %s."
        .formatted(key.kind().label(), String.join(", ", parts));
  }
}
