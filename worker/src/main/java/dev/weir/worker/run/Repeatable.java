package dev.weir.worker.run;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import java.util.Set;

/** Which statements may be run again when nobody knows how far they came. */
public final class Repeatable {
  private static final Set<String> KINDS =
      Set.of("SELECT", "EXPLAIN", "DESCRIBE", "SET", "OPTIMIZE TABLE", "VACUUM");

  private Repeatable() {}

  /**
   * Whether it gives the same once or twice.
   *
   * @throws WeirException UNAVAILABLE when that cannot be found out now
   */
  public static boolean is(QueryGateway gateway, QueryRequest request) {
    try {
      String kind = gateway.describe(request).kind();
      return KINDS.contains(kind) || kind.startsWith("SHOW ");
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE) {
        throw e;
      }
      // What cannot be described fails before it changes anything.
      return true;
    }
  }
}
