package dev.weir.engine.gateway;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.result.BatchSink;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The API that this node's servers call: {@link QueryGateway}, extended with streaming for Flight
 * SQL.
 */
public interface EngineGateway extends QueryGateway {

  /**
   * Returns the statement's properties. Only parses the text and resolves no names, except that of
   * EXECUTE. The names and expressions of a command remain in the request's dialect.
   *
   * @throws dev.weir.contracts.error.WeirException SYNTAX_ERROR, or any other error with which the
   *     parser rejects the text
   */
  Descriptor descriptor(QueryRequest request);

  /**
   * Records a statement that was refused before it could run as failed, in the history and, if it
   * is audited, in the audit log.
   */
  void recordRefusal(QueryRequest request, WeirException reason);

  /**
   * Returns whether the statement can run for a batch of parameter rows at once (see {@link
   * QueryRequest#parameterRows}), rather than once per row.
   */
  boolean supportsBatch(QueryRequest request);

  /**
   * Resolves the table of an INSERT without running it. In a transaction, this fixes the table's
   * version. Empty for any other statement, and on a Trino cluster.
   *
   * @throws dev.weir.contracts.error.WeirException if every execution would fail
   */
  default Optional<InsertTarget> findInsertTarget(QueryRequest request) {
    return Optional.empty();
  }

  /** Returns whether the request's cluster runs Trino, whose dialect then applies to queries. */
  boolean usesTrino(QueryRequest request);

  /**
   * Runs a statement on the calling thread and passes its batches to the sink as they are produced.
   * Memory use is constant for any result size: a blocking sink applies backpressure to the query,
   * and rows are spooled only while the sink is stalled and another query waits for the slot.
   *
   * @param started receives the query before execution begins, so that it can be cancelled
   * @return the final status, SUCCEEDED
   * @throws dev.weir.contracts.error.WeirException if the query fails
   */
  QueryStatus stream(QueryRequest request, BatchSink sink, Consumer<QueryHandle> started);

  /**
   * Like {@link #stream}, but {@code local} computes the result. The request identifies the
   * statement in the history and sets its timeout; its SQL is not parsed.
   */
  void streamLocal(
      QueryRequest request, LocalQuery local, BatchSink sink, Consumer<QueryHandle> started);
}
