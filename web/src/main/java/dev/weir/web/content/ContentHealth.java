package dev.weir.web.content;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.ContentKey;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What this process has seen fail in the objects that it serves: a query that no longer fits its
 * tables. A part is well again once it works, and after a while without news. Thread-safe.
 */
public final class ContentHealth {
  private static final long OBJECTS_MAX = 10_000;
  private static final Duration REMEMBERED = Duration.ofHours(24);

  /** Failures that are the object's own, whoever asks and whenever. */
  private static final Set<ErrorCode> OWN =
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
      Caffeine.newBuilder().maximumSize(OBJECTS_MAX).expireAfterWrite(REMEMBERED).build();

  public ContentHealth(OutputGuard guard) {
    this.guard = guard;
  }

  /** A part of the object worked. */
  public void succeeded(ContentKey key, String part) {
    Map<String, Failure> failing = failures.getIfPresent(key);
    if (failing != null) {
      failing.remove(part);
    }
  }

  /** A part of the object failed; it counts only when the failure is the object's own. */
  public void failed(Caller caller, ContentKey key, String part, WeirException failure) {
    if (OWN.contains(failure.code())) {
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

  /** Forgets an object that was changed or deleted. */
  public void forget(ContentKey key) {
    failures.invalidate(key);
  }

  /** Whether a part of the object fails. */
  public boolean isFailing(ContentKey key) {
    Map<String, Failure> failing = failures.getIfPresent(key);
    return failing != null && !failing.isEmpty();
  }

  /** The first failure of the object; only its code if the caller may not see the message. */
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
