package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns of schedules that stop unless their authors sign in to the identity provider. Thread-safe.
 */
public record ScheduleWarnings(UserDirectory users, ContentRepository contents) {

  /** Lists the warnings for a schedule that the caller is about to save. */
  public List<String> listOwn(Caller caller) {
    return users.findScheduleWarning(caller.tenant(), caller.id()).stream().toList();
  }

  /** Lists the warnings for a report or notebook; none unless the caller may edit it. */
  public List<String> list(Caller caller, ContentKind kind, String slug) {
    return contents.find(new ContentKey(caller.tenant(), kind, slug)).stream()
        .map(StoredContent::summary)
        .filter(content -> content.mayEdit(caller))
        .flatMap(
            content ->
                Stream.concat(
                    Stream.of(content),
                    kind == ContentKind.REPORT ? listSent(content) : Stream.empty()))
        .flatMap(content -> content.authorship().userIds().stream())
        .distinct()
        .flatMap(author -> users.findScheduleWarning(caller.tenant(), author).stream())
        .toList();
  }

  /** A report also needs the roles of the authors of its dashboard or notebook. */
  private Stream<ContentSummary> listSent(ContentSummary report) {
    return Stream.of(ContentKind.DASHBOARD, ContentKind.NOTEBOOK)
        .flatMap(kind -> contents.list(report.key().tenant(), kind).stream())
        .filter(content -> report.identity().references().containsValue(content.id()));
  }
}
