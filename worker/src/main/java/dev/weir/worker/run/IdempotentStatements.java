package dev.weir.worker.run;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import java.util.Set;

/** Identifies statements that are safe to rerun when their outcome is unknown. */
public final class IdempotentStatements {
  private static final Set<String> KINDS =
      Set.of("SELECT", "EXPLAIN", "DESCRIBE", "SET", "OPTIMIZE TABLE", "VACUUM");

  private IdempotentStatements() {}

  /**
   * Returns whether running the statement twice has the same effect as running it once.
   *
   * @throws WeirException UNAVAILABLE if no gateway can describe the statement
   */
  public static boolean isIdempotent(QueryGateway gateway, QueryRequest request) {
    try {
      String kind = gateway.describe(request).kind();
      return KINDS.contains(kind) || kind.startsWith("SHOW ");
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE) {
        throw e;
      }
      // The gateway rejected the statement during analysis. Running it would fail before modifying
      // data, so it is safe to rerun.
      return true;
    }
  }
}
