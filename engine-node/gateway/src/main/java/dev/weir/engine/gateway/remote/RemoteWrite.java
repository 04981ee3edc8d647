package dev.weir.engine.gateway.remote;

import dev.weir.contracts.engine.v1.WriteEvent;
import dev.weir.contracts.engine.v1.WriteInput;
import dev.weir.contracts.engine.v1.WriteProgress;
import dev.weir.contracts.engine.v1.WriteServiceGrpc.WriteServiceStub;
import dev.weir.contracts.engine.v1.WriteStart;
import dev.weir.contracts.error.WarningCode;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.task.wire.ApplyMessages;
import dev.weir.engine.task.wire.TaskMessages;
import dev.weir.engine.task.wire.WriteMessages;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.file.WriteResult;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to run a write on a compute node, as the gateway sees it. The statement's thread
 * serves the node's requests and performs the commit, so the gateway knows whether the write has
 * committed, however the call ends. Used once, by one thread.
 */
final class RemoteWrite {
  private final WriteTask task;
  private final GatewayRequests requests;
  private final Progress progress;

  /** Holds few events, because the node waits for the response to each request. */
  private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();

  /** The result of a change set's latest attempt to commit. */
  private @Nullable AppliedChanges prepared;

  private boolean suspected;

  /** An event, or else the status with which the call ended. */
  private record Received(@Nullable WriteEvent event, Status status) {}

  RemoteWrite(WriteTask task, GatewayRequests requests, Progress progress) {
    this.task = task;
    this.requests = requests;
    this.progress = progress;
  }

  /**
   * Runs the write.
   *
   * @throws StatusRuntimeException if the call failed; no rows were changed
   * @throws InterruptedException if the write was cancelled; no rows were changed
   */
  WriteOutcome run(WriteServiceStub stub, WriteStart start) throws InterruptedException {
    ClientCallStreamObserver<WriteInput> call = open(stub);
    try {
      call.onNext(WriteInput.newBuilder().setStart(start).build());
      return serve(call);
    } catch (RuntimeException | InterruptedException failure) {
      WriteResult committed = requests.committed();
      if (committed == null) {
        throw failure;
      }
      if (task.isCompaction()) {
        progress.warn(
            WarningCode.INCOMPLETE.of(
                "An interrupted attempt compacted further files, which are not counted."));
        throw failure;
      }
      progress.warn(
          WarningCode.INCOMPLETE.of(
              "The write was committed, but it was interrupted before the compute node reported its "
                  + "result. Notes about the input files and their rejected rows are missing, if there "
                  + "were any."));
      return new WriteOutcome(committed, 0, prepared);
    } finally {
      call.cancel("the gateway has ended the write", null);
    }
  }

  /** Returns whether the node last reported that the write may be exhausting its memory. */
  boolean isSuspected() {
    return suspected;
  }

  private ClientCallStreamObserver<WriteInput> open(WriteServiceStub stub) {
    StreamObserver<WriteEvent> listener =
        new StreamObserver<>() {
          @Override
          public void onNext(WriteEvent event) {
            received.add(new Received(event, Status.OK));
          }

          @Override
          public void onError(Throwable failure) {
            received.add(new Received(null, Status.fromThrowable(failure)));
          }

          @Override
          public void onCompleted() {
            Status early = Status.UNAVAILABLE.withDescription("the call ended without a result");
            received.add(new Received(null, early));
          }
        };
    // The write outlives the gRPC call, if any, that submitted the statement.
    Context before = Context.ROOT.attach();
    try {
      return (ClientCallStreamObserver<WriteInput>)
          (task.changes() != null ? stub.apply(listener) : stub.write(listener));
    } finally {
      Context.ROOT.detach(before);
    }
  }

  private WriteOutcome serve(ClientCallStreamObserver<WriteInput> call)
      throws InterruptedException {
    while (true) {
      Received next = received.take();
      WriteEvent event = next.event();
      if (event == null) {
        throw next.status().asRuntimeException();
      }
      switch (event.getEventCase()) {
        case REQUEST ->
            call.onNext(
                WriteInput.newBuilder().setResponse(requests.serve(event.getRequest())).build());
        case QUEUED -> {
          progress.queued();
          progress.waiting(() -> TaskMessages.queueWait(event.getQueued()));
        }
        case ADMITTED -> progress.admitted();
        case PROGRESS -> {
          WriteProgress now = event.getProgress();
          progress.report(now.getRows(), now.getBytes(), now.getPercent());
        }
        case CODED_WARNING -> progress.warn(TaskMessages.warning(event.getCodedWarning()));
        case RETURNED -> progress.returned(event.getReturned().toByteArray());
        case LINEAGE -> WriteMessages.reportLineage(event.getLineage(), progress);
        case PREPARED -> prepared = ApplyMessages.applied(event.getPrepared());
        case SUSPECTED -> suspected = event.getSuspected();
        case DONE -> {
          return WriteMessages.outcome(event.getDone());
        }
        case FAILURE -> throw TaskMessages.failure(event.getFailure());
        case EVENT_NOT_SET -> throw new IllegalStateException("the node sent an empty event");
      }
    }
  }
}
