package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.util.List;
import java.util.function.Supplier;

/** Records in the query history the statements that fail before the gateway runs them. */
final class Refusals {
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

  /** Records a refusal with the nearest of Weir's error codes, and returns it. */
  static PgException recorded(SessionState session, String sql, PgException refusal) {
    ErrorCode code =
        refusal.state() == SqlState.SYNTAX_ERROR
            ? ErrorCode.SYNTAX_ERROR
            : ErrorCode.STATEMENT_NOT_SUPPORTED;
    add(session, sql, new WeirException(code, refusal.getMessage(), refusal.hint()));
    return refusal;
  }

  private static void add(SessionState session, String sql, WeirException reason) {
    session
        .services()
        .statements()
        .gateway()
        .recordRefusal(session.request(sql, List.of()), reason);
  }
}
