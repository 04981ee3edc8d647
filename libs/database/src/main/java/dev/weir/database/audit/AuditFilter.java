package dev.weir.database.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Conditions on audit entries, all of which must hold. A null component matches every entry.
 *
 * @param action a substring of the action, ignoring case
 * @param object a substring of the object, ignoring case
 * @param outcome {@code OK}, an error code, or {@link #FAILED}
 * @param fromEpochMillis the earliest time, inclusive
 * @param toEpochMillis the latest time, exclusive
 */
public record AuditFilter(
    @Nullable String action,
    @Nullable String object,
    @Nullable String outcome,
    @Nullable Long fromEpochMillis,
    @Nullable Long toEpochMillis) {
  /** Matches every entry. */
  public static final AuditFilter ALL = new AuditFilter(null, null, null, null, null);

  /** The outcome that matches every error code. */
  public static final String FAILED = "FAILED";

  /** Returns the conditions as SQL with one placeholder each, and the placeholders' values. */
  Map<String, Object> conditions() {
    Map<String, Object> conditions = new LinkedHashMap<>();
    if (action != null) {
      conditions.put("POSITION(LOWER(?) IN LOWER(action)) > 0", action);
    }
    if (object != null) {
      conditions.put("POSITION(LOWER(?) IN LOWER(object)) > 0", object);
    }
    if (FAILED.equals(outcome)) {
      conditions.put("outcome <> ?", "OK");
    } else if (outcome != null) {
      conditions.put("outcome = ?", outcome);
    }
    if (fromEpochMillis != null) {
      conditions.put("logged_at >= ?", fromEpochMillis);
    }
    if (toEpochMillis != null) {
      conditions.put("logged_at < ?", toEpochMillis);
    }
    return conditions;
  }
}
