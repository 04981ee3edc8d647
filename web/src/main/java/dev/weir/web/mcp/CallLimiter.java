package dev.weir.web.mcp;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Limits the tool calls that run at the same time on this web server, in total and for each user.
 * Thread-safe.
 */
final class CallLimiter {
  private final int callsMax;
  private final int callsOfUserMax;
  private final Map<List<String>, Integer> byUser = new HashMap<>();
  private int running;

  CallLimiter(int callsMax, int callsOfUserMax) {
    this.callsMax = callsMax;
    this.callsOfUserMax = callsOfUserMax;
  }

  /**
   * Runs a call on this thread.
   *
   * @throws WeirException QUEUE_FULL, without waiting
   */
  <T> T run(Caller caller, Supplier<T> call) {
    List<String> user = List.of(caller.tenant(), caller.id());
    acquire(user);
    try {
      return call.get();
    } finally {
      release(user);
    }
  }

  private synchronized void acquire(List<String> user) {
    if (byUser.getOrDefault(user, 0) >= callsOfUserMax) {
      throw full("You already have " + callsOfUserMax + " running tool calls.");
    }
    if (running >= callsMax) {
      throw full("The server already runs " + callsMax + " tool calls.");
    }
    running++;
    byUser.merge(user, 1, Integer::sum);
  }

  private synchronized void release(List<String> user) {
    running--;
    byUser.computeIfPresent(user, (key, count) -> count == 1 ? null : count - 1);
  }

  private static WeirException full(String message) {
    return new WeirException(
        ErrorCode.QUEUE_FULL, message, "Call the tool again when one of them has finished.");
  }
}
