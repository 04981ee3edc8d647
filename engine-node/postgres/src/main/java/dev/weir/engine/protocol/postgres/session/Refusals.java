package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Records in the query history the statements that fail before the gateway runs them. */
final class Refusals {
  /**
   * The failures that are not the statement's own. Those in an aborted transaction would bury the
   * error that aborted it.
   */
  private static final Set<SqlState> UNRECORDED =
      Set.of(
          SqlState.IN_FAILED_SQL_TRANSACTION, SqlState.QUERY_CANCELED, SqlState.PROTOCOL_VIOLATION);

  private Refusals() {}

  /** Runs a step that parses or describes a statement. */
  static <T> T recording(SessionState session, String sql, Supplier<T> step) {
    try {
      return step.get();
    } catch (PgException refusal) {
      throw recorded(session, sql, refusal);
    } catch (WeirException refusal) {
      if (refusal.code() != ErrorCode.UNAUTHENTICATED) {
        add(session, sql, refusal);
      }
      throw refusal;
    }
  }

  /** Records a refusal once, with the nearest of Weir's error codes, and returns it. */
  static PgException recorded(SessionState session, String sql, PgException refusal) {
    if (!UNRECORDED.contains(refusal.state()) && session.markRecorded(refusal)) {
      add(session, sql, new WeirException(codeOf(refusal), refusal.getMessage(), refusal.hint()));
    }
    return refusal;
  }

  private static ErrorCode codeOf(PgException refusal) {
    return switch (refusal.state()) {
      case SYNTAX_ERROR -> ErrorCode.SYNTAX_ERROR;
      case UNDEFINED_COLUMN -> ErrorCode.COLUMN_NOT_FOUND;
      case BAD_COPY_FILE_FORMAT -> ErrorCode.BAD_INPUT_FILE;
      case DATA_EXCEPTION,
          NUMERIC_VALUE_OUT_OF_RANGE,
          DATETIME_FIELD_OVERFLOW,
          CHARACTER_NOT_IN_REPERTOIRE,
          INVALID_TEXT_REPRESENTATION,
          INVALID_BINARY_REPRESENTATION ->
          ErrorCode.VALUE_ERROR;
      default -> ErrorCode.STATEMENT_NOT_SUPPORTED;
    };
  }

  private static void add(SessionState session, String sql, WeirException reason) {
    session
        .services()
        .statements()
        .gateway()
        .recordRefusal(session.request(sql, List.of()), reason);
  }
}
