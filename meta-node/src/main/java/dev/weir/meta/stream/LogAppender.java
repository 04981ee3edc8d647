package dev.weir.meta.stream;

import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.AppendLogRequest;
import dev.weir.contracts.meta.v1.AppendLogResponse;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.Request;
import java.time.Clock;
import java.util.function.Supplier;

/**
 * Appends to table logs. The response is stored as the fingerprint of the write's request ID, so a
 * repeated request returns it even after the record has been trimmed. Thread-safe.
 */
final class LogAppender {
  private final MetaLog log;
  private final Clock clock;

  LogAppender(MetaLog log, Clock clock) {
    this.log = log;
    this.clock = clock;
  }

  AppendLogResponse append(AppendLogRequest request) {
    NameValidator.check("file", request.getFile());
    for (AppendLogRequest.Batch batch : request.getBatchesList()) {
      if (batch.hasChannel()) {
        StreamLimits.requireValidChannel(batch.getChannel().getName(), batch.getOffset());
      }
    }
    return OptimisticWrites.retry(() -> log.read(view -> prepare(view, request)).get());
  }

  /** Reads the state, and returns the step that may block and therefore follows the read. */
  private Supplier<AppendLogResponse> prepare(StateView view, AppendLogRequest request) {
    String tenant = request.getTable().getTenant();
    String requestId = "log/" + request.getFile();
    Versioned<byte[]> earlier = view.find(StateKeys.request(tenant, requestId));
    if (earlier != null) {
      Request stored = StoredValues.parse(earlier.value(), Request.getDefaultInstance());
      return () -> parse(stored.getFingerprint().toByteArray());
    }
    AppendPlan plan = new AppendPlan(view, request, clock.millis());
    if (plan.isEmpty()) {
      return plan::response;
    }
    ConditionalWrite write =
        ConditionalWrite.of(
            tenant, new ConditionalWrite.RequestId(requestId, plan.response().toByteString()));
    return () -> parse(plan.addTo(write).commitOnce(log).toByteArray());
  }

  private static AppendLogResponse parse(byte[] response) {
    return StoredValues.parse(response, AppendLogResponse.getDefaultInstance());
  }
}
