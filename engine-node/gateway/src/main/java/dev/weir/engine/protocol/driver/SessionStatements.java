package dev.weir.engine.protocol.driver;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.result.BatchSink;
import java.util.Objects;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Runs the statements that begin and end transactions and sessions for a client. */
public record SessionStatements(EngineGateway gateway, Origin origin) {
  /** Begins a transaction and returns its ID. */
  public String begin(Caller caller) {
    FirstValue id = new FirstValue();
    gateway.stream(request(caller, "BEGIN"), id, query -> {});
    return Objects.requireNonNull(id.value);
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

  private void run(Caller caller, String sql) {
    gateway.stream(request(caller, sql), new UpdateCount(), query -> {});
  }

  private QueryRequest request(Caller caller, String sql) {
    return QueryRequest.of(caller, sql, origin);
  }

  private static final class FirstValue implements BatchSink {
    private @Nullable String value;

    @Override
    public void start(Schema schema) {}

    @Override
    public void batch(VectorSchemaRoot batch) {
      if (value == null && batch.getRowCount() > 0) {
        value = String.valueOf(batch.getVector(0).getObject(0));
      }
    }
  }
}
