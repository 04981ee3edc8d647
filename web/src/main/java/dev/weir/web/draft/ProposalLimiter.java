package dev.weir.web.draft;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Limits the Git operations of one web server, which each hold a commit in memory. Thread-safe. */
final class ProposalLimiter {
  static final int HOURLY_PER_USER_MAX = 60;
  private static final int CONCURRENT_MAX = 3;
  private static final int USERS_MAX = 10_000;

  private final Set<String> running = new HashSet<>();
  private final Cache<String, AtomicInteger> started =
      Caffeine.newBuilder().maximumSize(USERS_MAX).expireAfterWrite(Duration.ofHours(1)).build();

  /**
   * Runs an operation. A user can run one at a time.
   *
   * @throws WeirException RATE_LIMITED
   */
  <T> T run(Caller caller, Supplier<T> operation) {
    acquire(caller.id());
    try {
      return operation.get();
    } finally {
      release(caller.id());
    }
  }

  private synchronized void acquire(String user) {
    if (running.size() >= CONCURRENT_MAX || running.contains(user)) {
      throw new WeirException(
          ErrorCode.RATE_LIMITED, "Another proposal is in progress.", "Try again shortly.");
    }
    if (started.get(user, _ -> new AtomicInteger()).incrementAndGet() > HOURLY_PER_USER_MAX) {
      throw new WeirException(
          ErrorCode.RATE_LIMITED,
          "You have used the repository " + HOURLY_PER_USER_MAX + " times within an hour.",
          "Try again later, or create a patch from your own copy of the source file.");
    }
    running.add(user);
  }

  private synchronized void release(String user) {
    running.remove(user);
  }
}
