package dev.weir.engine.protocol.flight;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.result.BatchSink;
import java.util.Objects;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Runs the statements that begin and end transactions and sessions for a Flight SQL client. */
record SessionStatements(EngineGateway gateway) {
  /** Begins a transaction and returns its ID. */
  String begin(Caller caller) {
    FirstValue id = new FirstValue();
    gateway.stream(request(caller, "BEGIN"), id, query -> {});
    return Objects.requireNonNull(id.value);
  }

  void commit(Caller caller) {
    run(caller, "COMMIT");
  }

  void rollback(Caller caller) {
    run(caller, "ROLLBACK");
  }

  /** Rolls back with a comment that explains the statement in the query history. */
  void rollbackAbandoned(Caller caller) {
    run(caller, "ROLLBACK /* the client closed its connection without COMMIT */");
  }

  void discardTemporaryTables(Caller caller) {
    run(caller, "DISCARD TEMP");
  }

  private void run(Caller caller, String sql) {
    gateway.stream(request(caller, sql), new UpdateCount(), query -> {});
  }

  private static QueryRequest request(Caller caller, String sql) {
    return QueryRequest.of(caller, sql, Origin.of(Origin.Kind.FLIGHT_SQL));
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
