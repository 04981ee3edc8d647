package dev.weir.worker.query;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a background statement, saved for the job's next attempt.
 *
 * @param queryId ID of the last execution; null if the attempt ended before one started
 * @param since when the statement was first submitted with a write ID, which prevents it from
 *     committing twice; null if an older Weir version submitted it without one
 */
record QueryCheckpoint(@Nullable String queryId, @Nullable Instant since) {
  private static final String NO_QUERY = "begun";

  /**
   * How long a committed write ID remains detectable. The ID is stored in the table snapshot, and
   * table maintenance retains every snapshot for at least this long.
   */
  private static final Duration WRITE_ID_LIFETIME = Duration.ofHours(24);

  static @Nullable QueryCheckpoint parse(@Nullable String stored) {
    if (stored == null) {
      return null;
    }
    String[] fields = stored.split("@", -1);
    return new QueryCheckpoint(
        fields[0].equals(NO_QUERY) ? null : fields[0],
        fields.length == 1 ? null : Instant.parse(fields[1]));
  }

  String format() {
    return (queryId == null ? NO_QUERY : queryId) + (since == null ? "" : "@" + since);
  }

  /** Returns whether a commit by an earlier execution would still be detected by its write ID. */
  boolean isDeduplicatedAt(Instant now) {
    return since != null && now.isBefore(since.plus(WRITE_ID_LIFETIME));
  }
}
