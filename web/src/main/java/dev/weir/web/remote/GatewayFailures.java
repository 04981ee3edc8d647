package dev.weir.web.remote;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.sql.MainKeyword;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.List;
import java.util.Set;

/** Translates failed gateway calls, including transport errors such as RST_STREAM. */
final class GatewayFailures {
  /** Statuses that gRPC itself assigns when a connection or stream breaks. */
  private static final Set<Status.Code> TRANSPORT =
      Set.of(
          Status.Code.UNAVAILABLE,
          Status.Code.CANCELLED,
          Status.Code.INTERNAL,
          Status.Code.UNKNOWN);

  private static final List<String> READ_ONLY_KEYWORDS =
      List.of(
          "SELECT",
          "FROM",
          "VALUES",
          "TABLE",
          "PIVOT",
          "UNPIVOT",
          "SUMMARIZE",
          "EXPLAIN",
          "SHOW",
          "DESCRIBE",
          "DESC");

  private GatewayFailures() {}

  /** Returns whether the statement is known to be read-only. */
  static boolean isReadOnly(String sql) {
    return READ_ONLY_KEYWORDS.stream().anyMatch(MainKeyword.of(sql)::isWord);
  }

  /**
   * Returns the gateway's own error, or UNAVAILABLE or COMMIT_STATE_UNKNOWN if the connection was
   * lost.
   *
   * @param readOnly whether the interrupted work cannot have modified data
   */
  static WeirException of(StatusException failure, boolean readOnly) {
    if (!isConnectionLost(failure)) {
      return MetaErrors.fromStatus(failure);
    }
    return readOnly
        ? new WeirException(
            ErrorCode.UNAVAILABLE,
            "the connection to the gateway was lost; the gateway may be restarting",
            "Run the statement again.",
            failure)
        : new WeirException(
            ErrorCode.COMMIT_STATE_UNKNOWN,
            "the connection to the gateway was lost, and the statement may have committed",
            "Check SHOW SNAPSHOTS before running the statement again. Writes that run"
                + " in the background"
                + " resume after a gateway restart.",
            failure);
  }

  static boolean isConnectionLost(StatusException failure) {
    Metadata trailers = failure.getTrailers();
    return TRANSPORT.contains(failure.getStatus().getCode())
        && (trailers == null || !trailers.containsKey(MetaErrors.CODE))
        && !(failure.getCause() instanceof InterruptedException);
  }
}
