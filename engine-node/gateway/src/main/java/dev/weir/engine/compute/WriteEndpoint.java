package dev.weir.engine.compute;

import com.google.protobuf.ByteString;
import dev.weir.contracts.engine.v1.WriteEvent;
import dev.weir.contracts.engine.v1.WriteInput;
import dev.weir.contracts.engine.v1.WriteProgress;
import dev.weir.contracts.engine.v1.WriteServiceGrpc;
import dev.weir.contracts.engine.v1.WriteStart;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.wire.ApplyMessages;
import dev.weir.engine.task.wire.TaskMessages;
import dev.weir.engine.task.wire.WriteMessages;
import dev.weir.engine.write.apply.AppliedChanges;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;

/** Implements WriteService on a compute node. Thread-safe. */
final class WriteEndpoint extends WriteServiceGrpc.WriteServiceImplBase {
  private final NodeTasks tasks;
  private final NodeWrites writes;

  WriteEndpoint(NodeTasks tasks, NodeWrites writes) {
    this.tasks = tasks;
    this.writes = writes;
  }

  @Override
  public StreamObserver<WriteInput> write(StreamObserver<WriteEvent> observer) {
    return new WriteCall((ServerCallStreamObserver<WriteEvent>) observer);
  }

  @Override
  public StreamObserver<WriteInput> apply(StreamObserver<WriteEvent> observer) {
    return write(observer);
  }

  /** One write: receives the gateway's messages and reports the write's progress. */
  private final class WriteCall implements StreamObserver<WriteInput>, Progress {
    private final QueryCanceller canceller = new QueryCanceller(tasks.timer());
    private final EventStream<WriteEvent> events;
    private final GatewayLink link;

    WriteCall(ServerCallStreamObserver<WriteEvent> observer) {
      this.events = new EventStream<>(observer, this::disconnected);
      this.link = new GatewayLink(events);
    }

    @Override
    public void onNext(WriteInput input) {
      if (input.hasStart()) {
        tasks.start(
            input.getStart().getTask(),
            canceller,
            events,
            TaskEvents.WRITE,
            slot -> execute(input.getStart()));
      } else if (input.hasResponse()) {
        link.receive(input.getResponse());
      }
    }

    private WriteEvent execute(WriteStart start) throws InterruptedException {
      try (MemoryWatch memory = MemoryGuard.watch(this::suspected)) {
        canceller.enterWait();
        WriteOutcome outcome =
            start.hasChanges()
                ? writes.apply(start, link, this::prepared)
                : writes.run(start, link, this);
        return WriteEvent.newBuilder().setDone(WriteMessages.message(outcome)).build();
      } finally {
        canceller.leaveWait();
      }
    }

    private void suspected(boolean suspected) {
      events.post(WriteEvent.newBuilder().setSuspected(suspected).build());
    }

    private void prepared(AppliedChanges result) {
      events.post(WriteEvent.newBuilder().setPrepared(ApplyMessages.message(result)).build());
    }

    @Override
    public void onError(Throwable failure) {
      disconnected();
    }

    @Override
    public void onCompleted() {
      disconnected();
    }

    private void disconnected() {
      link.close();
      canceller.stop(new WeirException(ErrorCode.CANCELLED, "the gateway cancelled the write"));
    }

    @Override
    public void report(long rows, long bytes, double percent) {
      WriteProgress.Builder progress =
          WriteProgress.newBuilder().setRows(rows).setBytes(bytes).setPercent(percent);
      events.offer(WriteEvent.newBuilder().setProgress(progress).build());
    }

    @Override
    public void reportLineage(Derivation target, List<Derivation> views) {
      events.post(WriteEvent.newBuilder().setLineage(WriteMessages.message(target, views)).build());
    }

    @Override
    public void returned(byte[] rows) {
      events.post(WriteEvent.newBuilder().setReturned(ByteString.copyFrom(rows)).build());
    }

    @Override
    public void warn(Warning warning) {
      events.post(WriteEvent.newBuilder().setCodedWarning(TaskMessages.message(warning)).build());
    }
  }
}
