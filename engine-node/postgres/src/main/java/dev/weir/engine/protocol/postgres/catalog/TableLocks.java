package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.ResultShape;
import dev.weir.engine.protocol.postgres.session.PgDescription;
import dev.weir.engine.protocol.postgres.session.PgRequest;
import dev.weir.engine.protocol.postgres.session.StatementExecutor;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.engine.result.BatchSink;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.TokenCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code LOCK TABLE … IN ACCESS SHARE MODE}, with which pg_dump keeps the definitions of
 * tables stable. Weir has no locks, so the statement reads each table, which fixes its version for
 * the transaction. Thread-safe.
 */
record TableLocks(StatementExecutor next) implements StatementExecutor {
  private static final int TOKENS_MAX = 20_000;

  private static final Descriptor LOCK =
      new Descriptor(
          "LOCK TABLE",
          new ResultShape(List.of(), List.of(), false, null),
          Descriptor.QUERY.effect(),
          Descriptor.QUERY.transaction(),
          Descriptor.QUERY.audit(),
          Descriptor.QUERY.history(),
          Descriptor.QUERY.target(),
          Descriptor.QUERY.retry(),
          Descriptor.QUERY.execution());

  @Override
  public Descriptor descriptor(PgRequest request) {
    return listTables(request).isEmpty() ? next.descriptor(request) : LOCK;
  }

  @Override
  public PgDescription describe(PgRequest request) {
    return listTables(request).isEmpty()
        ? next.describe(request)
        : new PgDescription(List.of(), List.of());
  }

  @Override
  public void execute(PgRequest request, BatchSink sink) throws IOException {
    List<String> tables = listTables(request);
    if (tables.isEmpty()) {
      next.execute(request, sink);
    }
    for (String table : tables) {
      String sql = "SELECT 1 AS locked FROM " + table + " LIMIT 0";
      next.execute(new PgRequest(sql, List.of(), request.session(), request.onCancel()), sink);
    }
  }

  /** Returns the names as they are written; none if the statement is not LOCK. */
  private static List<String> listTables(PgRequest request) {
    if (!new SqlLexer(request.sql()).next().isWord("LOCK")) {
      return List.of();
    }
    TokenCursor tokens = new TokenCursor(request.sql()).limit(TOKENS_MAX);
    List<String> tables = new ArrayList<>();
    try {
      tokens.expect("LOCK");
      tokens.accept("TABLE");
      do {
        tokens.accept("ONLY");
        int start = tokens.peek().start();
        tokens.levels("the name of a table");
        tables.add(tokens.textFrom(start));
      } while (tokens.accept(','));
      String isolation = request.session().findSetting("transaction_isolation").orElseThrow();
      if (!tokens.accept("IN", "ACCESS", "SHARE", "MODE") || !isolation.equals("repeatable read")) {
        throw new PgException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "LOCK is only supported IN ACCESS SHARE MODE, in a REPEATABLE READ transaction",
            "Omit it. Weir takes no locks, and reports a conflict when a transaction commits.");
      }
      tokens.accept("NOWAIT");
      tokens.expectEnd();
    } catch (SqlSyntaxException e) {
      throw new PgException(SqlState.SYNTAX_ERROR, e.getMessage(), e.hint(), e);
    }
    return tables;
  }
}
