package dev.weir.engine.protocol.driver;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.gateway.EngineGateway;

/** Runs the statements that begin and end transactions and sessions for a client. */
public record SessionStatements(EngineGateway gateway, Origin origin) {
  /** Begins a transaction and returns its ID. */
  public String begin(Caller caller) {
    FirstValue id = new FirstValue();
    gateway.stream(request(caller, "BEGIN"), id, query -> {});
    return id.value();
  }

  public void commit(Caller caller) {
    run(caller, "COMMIT");
  }

  public void rollback(Caller caller) {
    run(caller, "ROLLBACK");
  }

  /** Rolls back with a comment that explains the statement in the query history. */
  public void rollbackAbandoned(Caller caller) {
    run(caller, "ROLLBACK /* the client closed its connection without COMMIT */");
  }

  public void discardTemporaryTables(Caller caller) {
    run(caller, "DISCARD TEMP");
  }

  public void deallocateAll(Caller caller) {
    run(caller, "DEALLOCATE ALL");
  }

  private void run(Caller caller, String sql) {
    gateway.stream(request(caller, sql), new UpdateCount(), query -> {});
  }

  private QueryRequest request(Caller caller, String sql) {
    return QueryRequest.of(caller, sql, origin);
  }
}
