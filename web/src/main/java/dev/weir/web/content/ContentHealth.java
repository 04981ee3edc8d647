package dev.weir.web.content;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.identity.ContentKey;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the charts and cells that this process has seen fail, for example because a query no
 * longer matches its tables. A failure is cleared when the chart or cell succeeds, and expires
 * after a day. Thread-safe.
 */
public final class ContentHealth {
  private static final long OBJECTS_MAX = 10_000;
  private static final Duration RETENTION = Duration.ofHours(24);

  /**
   * Error codes that indicate a defect in the dashboard or notebook itself, which would recur for
   * any user at any time.
   */
  private static final Set<ErrorCode> CONTENT_ERRORS =
      EnumSet.of(
          ErrorCode.SYNTAX_ERROR,
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          ErrorCode.FUNCTION_NOT_ALLOWED,
          ErrorCode.COLUMN_NOT_FOUND,
          ErrorCode.TYPE_MISMATCH,
          ErrorCode.VALUE_ERROR,
          ErrorCode.CYCLIC_VIEW,
          ErrorCode.CORRUPT_DATA_FILE,
          ErrorCode.OUT_OF_MEMORY);

  private record Failure(ErrorCode code, String message, OutputAccess access) {}

  private final OutputGuard guard;
  private final Cache<ContentKey, Map<String, Failure>> failures =
      Caffeine.newBuilder().maximumSize(OBJECTS_MAX).expireAfterWrite(RETENTION).build();

  public ContentHealth(OutputGuard guard) {
    this.guard = guard;
  }

  /** Clears the failure of a chart or cell that has succeeded. */
  public void succeeded(ContentKey key, String part) {
    Map<String, Failure> failing = failures.getIfPresent(key);
    if (failing != null) {
      failing.remove(part);
    }
  }

  /**
   * Records the failure of a chart or cell, but only if the error indicates a defect in the
   * dashboard or notebook itself.
   */
  public void failed(Caller caller, ContentKey key, String part, WeirException failure) {
    if (CONTENT_ERRORS.contains(failure.code())) {
      failures
          .get(key, unused -> new ConcurrentHashMap<>())
          .put(
              part,
              new Failure(
                  failure.code(),
                  String.valueOf(failure.getMessage()),
                  OutputAccess.personal(caller)));
    }
  }

  /** Clears the recorded failures of a dashboard or notebook that was changed or deleted. */
  public void clear(ContentKey key) {
    failures.invalidate(key);
  }

  /**
   * Describes the first recorded failure of a dashboard or notebook. If the caller may not see the
   * error message, the description contains only the error code.
   */
  public Optional<String> findProblem(Caller caller, ContentKey key) {
    Map<String, Failure> failing = failures.getIfPresent(key);
    if (failing == null) {
      return Optional.empty();
    }
    return failing.entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(part -> part.getKey() + ": " + describe(caller, part.getValue()));
  }

  private String describe(Caller caller, Failure failure) {
    return guard.forViewer(caller).allows(failure.access())
        ? failure.message()
        : "failed with " + failure.code() + " for another user";
  }
}
