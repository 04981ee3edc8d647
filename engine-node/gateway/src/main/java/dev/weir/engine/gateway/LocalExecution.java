package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.query.QueryState;
import dev.weir.engine.execution.statement.SessionDescription;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.tracking.LimitedSink;
import dev.weir.engine.gateway.tracking.QueryWaits;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import dev.weir.engine.result.StoredResult;
import dev.weir.engine.task.AdmissionController;
import java.io.IOException;
import java.util.concurrent.ScheduledFuture;

/** Executes a {@link LocalQuery} in the queue of the gateway's commands. Thread-safe. */
final class LocalExecution {
  private final EngineConfig config;
  private final Clusters clusters;
  private final ResultSpool spool;
  private final QueryWaits waits;

  LocalExecution(EngineConfig config, Clusters clusters, ResultSpool spool, QueryWaits waits) {
    this.config = config;
    this.clusters = clusters;
    this.spool = spool;
    this.waits = waits;
  }

  /** Spools the result before sending it, so that a slow client does not occupy a slot. */
  void execute(TrackedQuery query, LocalQuery local, BatchSink sink) {
    query.kind(SessionDescription.KIND);
    try (StoredResult stored = compute(query, local)) {
      query.columns(stored.columns());
      stored.replay(sink);
      query.succeed(null);
    } catch (IOException e) {
      throw SinkFailures.of(e, true);
    }
  }

  private StoredResult compute(TrackedQuery query, LocalQuery local) {
    ScheduledFuture<?> deadline = waits.armDeadline(query);
    try (AdmissionController.Permit permit = QueryWaits.admit(query, clusters.commands(), null);
        ResultWriter writer = spool.open(query.id(), config.result().bytesMax())) {
      query.moveTo(QueryState.RUNNING);
      local.run(
          query.canceller(), new LimitedSink(writer, 0, config.statement().columnsMax(), query));
      return writer.finish(false);
    } catch (IOException e) {
      throw SinkFailures.of(e, false);
    } finally {
      deadline.cancel(false);
    }
  }
}
