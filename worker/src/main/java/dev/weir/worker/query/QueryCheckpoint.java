package dev.weir.worker.query;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a background statement as the next attempt of its job needs it.
 *
 * @param queryId of the last execution; null if the attempt ended before it had one
 * @param since when the statement was first submitted with a write id; null if an older version
 *     submitted it without one
 */
record QueryCheckpoint(@Nullable String queryId, @Nullable Instant since) {
  private static final String NO_QUERY = "begun";

  /** Maintenance retains every snapshot, and with it the write id, for at least this long. */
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

  /** Whether the table would still show a commit of an earlier execution. */
  boolean isDeduplicatedAt(Instant now) {
    return since != null && now.isBefore(since.plus(WRITE_ID_LIFETIME));
  }
}
