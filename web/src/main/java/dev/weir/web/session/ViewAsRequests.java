package dev.weir.web.session;

import dev.weir.queue.Job;
import java.util.regex.Pattern;

/**
 * The requests that an administrator may send while viewing Weir as another principal. It is an
 * allow-list, so a new endpoint is refused until it is known to only read. The gateway refuses the
 * statements that write.
 */
final class ViewAsRequests {
  private static final Pattern READING_POSTS =
      Pattern.compile(
          "/api/v1/(queries(/describe|/warm)?"
              + "|clusters/[^/]+/wake"
              + "|reporting/(subscribers/check|chart-values)"
              + "|structured-queries/(data|compile|fields|values|drill|from-sql|csv|excel)"
              + "|dashboards/[^/]+/(pdf|warm|filters/[^/]+/options"
              + "|charts/[^/]+/(data|csv|excel|preview|links|drill(/(data|csv|excel))?))"
              + "|notebooks/[^/]+/(dependents|cells/[^/]+/(run|statement)))");

  /**
   * Cancellation. The gateway finds only the queries of the view, but a job would be the user's.
   */
  private static final Pattern OWN_QUERY =
      Pattern.compile("/api/v1/queries/(?!" + Pattern.quote(Job.ID_PREFIX) + ")[^/]+");

  private ViewAsRequests() {}

  static boolean onlyReads(String method, String path) {
    return switch (method) {
      case "GET", "HEAD", "OPTIONS" -> true;
      case "POST" -> READING_POSTS.matcher(path).matches();
      case "DELETE" -> OWN_QUERY.matcher(path).matches();
      default -> false;
    };
  }
}
