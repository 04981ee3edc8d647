package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.BufferedResult;
import dev.weir.engine.result.CommandRows;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/** Stores or streams the result of a command, which completes its query. Thread-safe. */
record CommandResults(EngineConfig config, ResultSpool spool, BufferAllocator allocator) {
  /** The result of a command, and the rows of its RETURNING clause, if any. */
  record Outcome(CommandResult result, byte @Nullable [] returned) {}

  /**
   * @param sink receives the rows; null to write them to the spool
   */
  void deliver(TrackedQuery query, Outcome outcome, @Nullable BatchSink sink) {
    try {
      storeOrStream(query, outcome, sink);
    } catch (WeirException failure) {
      if (outcome.returned() == null || query.context().caller().inTransaction()) {
        throw failure;
      }
      // Every other code tells a client that nothing was written, so that it may retry.
      throw new WeirException(
          ErrorCode.COMMIT_STATE_UNKNOWN,
          "the statement was committed, but its rows were not returned: " + failure.getMessage(),
          "Do not repeat the statement. Query the table for its rows.",
          failure);
    }
  }

  private void storeOrStream(TrackedQuery query, Outcome outcome, @Nullable BatchSink sink) {
    try {
      if (sink != null) {
        query.columns(write(outcome, sink, query));
        query.succeed(null);
        return;
      }
      try (ResultWriter writer = spool.open(query.id(), config.result().bytesMax())) {
        query.meter().returned(outcome.result().rows().size(), 0);
        var unused = write(outcome, writer, query);
        query.succeed(writer.finish(false));
      }
    } catch (IOException e) {
      throw SinkFailures.of(e, sink != null);
    }
  }

  private List<ResultColumn> write(Outcome outcome, BatchSink sink, TrackedQuery query)
      throws IOException {
    if (outcome.returned() == null) {
      CommandRows.write(outcome.result(), allocator, sink);
      return outcome.result().columns();
    }
    List<ResultColumn> columns =
        ArrowTypeMapping.columnsOf(BufferedResult.replay(outcome.returned(), allocator, sink));
    query.meter().returned(outcome.result().affectedRows(), outcome.returned().length);
    sink.end();
    return columns;
  }
}
