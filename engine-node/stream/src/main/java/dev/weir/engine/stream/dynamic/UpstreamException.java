package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.refresh.RefreshTask;

/** A dynamic table cannot be refreshed because of a dynamic table that it depends on. */
final class UpstreamException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode code;

  private UpstreamException(DynamicTableDefinition upstream, ErrorCode code, String state) {
    super(
        "the table depends on the dynamic table "
            + RefreshTask.tableOf(upstream)
            + ", which "
            + state);
    this.code = code;
  }

  /** The cause's message is left out, because it may quote rows that only its author can read. */
  static UpstreamException failed(DynamicTableDefinition upstream, ErrorCode code) {
    return new UpstreamException(upstream, code, "cannot be refreshed");
  }

  static UpstreamException suspended(DynamicTableDefinition upstream) {
    return new UpstreamException(upstream, ErrorCode.BAD_REQUEST, "is suspended and out of date");
  }

  WeirException toWeirException() {
    return new WeirException(
        code,
        String.valueOf(getMessage()),
        "Run SHOW DYNAMIC TABLES to see that table's state, then fix or resume it.");
  }
}
