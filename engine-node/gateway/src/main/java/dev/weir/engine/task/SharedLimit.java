package dev.weir.engine.task;

/**
 * The rule for a limit that all principals share, such as the length of a queue. A lone principal
 * may use the whole limit. So that it cannot make the requests of others fail, a reserve of half
 * the limit is open to principals that use less than a tenth of it. Stateless.
 */
public final class SharedLimit {
  private static final int RESERVE_DIVISOR = 2;
  private static final int PRINCIPAL_DIVISOR = 10;

  private SharedLimit() {}

  /**
   * Returns whether a principal may add one more entry.
   *
   * @param total the number of entries of all principals
   * @param own the number of entries of this principal
   */
  public static boolean admits(int limit, int total, long own) {
    return total < limit
        || (total - limit < Math.ceilDiv(limit, RESERVE_DIVISOR)
            && own < Math.ceilDiv(limit, PRINCIPAL_DIVISOR));
  }
}
