package dev.weir.web.live;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Enforces the per-user and per-server limits on open WebSocket connections. Thread-safe. */
public final class LiveConnectionLimiter {
  private final LiveConfig limits;
  private final Map<String, User> bySocket = new HashMap<>();
  private final Map<User, Integer> byUser = new HashMap<>();

  public LiveConnectionLimiter(LiveConfig limits) {
    this.limits = limits;
  }

  private record User(String tenant, String principal) {
    static User of(Caller caller) {
      return new User(caller.tenant(), caller.principal());
    }
  }

  /**
   * Checks that the caller could open another connection, without reserving a slot.
   *
   * @throws WeirException QUEUE_FULL
   */
  public synchronized void check(Caller caller) {
    int own = byUser.getOrDefault(User.of(caller), 0);
    if (own >= limits.socketsOfUserMax()) {
      throw full("You have " + own + " WebSocket connections open, which is the limit per user.");
    }
    if (bySocket.size() >= limits.socketsMax()) {
      throw full(
          "The server has reached its limit of WebSocket connections: " + bySocket.size() + ".");
    }
  }

  /**
   * Counts a new connection against the per-user and per-server limits.
   *
   * @throws WeirException QUEUE_FULL if a limit has been reached
   */
  public synchronized void acquire(String socket, Caller caller) {
    check(caller);
    bySocket.put(socket, User.of(caller));
    byUser.merge(User.of(caller), 1, Integer::sum);
  }

  /** Stops counting a connection against the limits. Does nothing if it was not counted. */
  public synchronized void release(String socket) {
    User user = bySocket.remove(socket);
    if (user != null) {
      byUser.computeIfPresent(user, (each, count) -> decrement(count));
    }
  }

  private static @Nullable Integer decrement(int count) {
    return count == 1 ? null : count - 1;
  }

  /** Returns the number of open connections. */
  public synchronized int openCount() {
    return bySocket.size();
  }

  private static WeirException full(String message) {
    return new WeirException(
        ErrorCode.QUEUE_FULL, message, "Close an unused WebSocket connection, or try again later.");
  }
}
