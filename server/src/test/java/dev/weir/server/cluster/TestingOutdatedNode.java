package dev.weir.server.cluster;

import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.engine.v1.WriteEvent;
import dev.weir.contracts.engine.v1.WriteInput;
import dev.weir.contracts.engine.v1.WriteServiceGrpc;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.Relation;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A proxy that makes a compute node behave like release 16d4d706: it drops the fields about
 * authors, and the response headers.
 */
final class TestingOutdatedNode implements AutoCloseable {
  private final ManagedChannel channel;
  private final Server server;
  private final AtomicInteger calls = new AtomicInteger();

  TestingOutdatedNode(ComputeNode target) throws IOException {
    channel =
        ManagedChannelBuilder.forAddress(target.getHost(), target.getPort())
            .usePlaintext()
            .intercept(TestingRestWarehouse.TOKEN.clientInterceptor())
            .build();
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(target.getHost(), 0))
            .addService(new Queries())
            .addService(new Writes())
            .build()
            .start();
  }

  int port() {
    return server.getPort();
  }

  int calls() {
    return calls.get();
  }

  private Task downgrade(Task task) {
    calls.incrementAndGet();
    Task.Builder known = task.toBuilder();
    known.getCallerBuilder().clearUnattended();
    known.getRelationsBuilderList().forEach(Relation.Builder::clearViewAuthors);
    return known.build();
  }

  private final class Queries extends ComputeServiceGrpc.ComputeServiceImplBase {
    @Override
    public void run(Task task, StreamObserver<RunEvent> events) {
      ComputeServiceGrpc.newStub(channel).run(downgrade(task), events);
    }
  }

  private final class Writes extends WriteServiceGrpc.WriteServiceImplBase {
    @Override
    public StreamObserver<WriteInput> write(StreamObserver<WriteEvent> events) {
      StreamObserver<WriteInput> node = WriteServiceGrpc.newStub(channel).write(events);
      return new StreamObserver<>() {
        @Override
        public void onNext(WriteInput input) {
          WriteInput.Builder known = input.toBuilder();
          if (input.hasStart()) {
            known.getStartBuilder().setTask(downgrade(input.getStart().getTask()));
          }
          node.onNext(known.build());
        }

        @Override
        public void onError(Throwable failure) {
          node.onError(failure);
        }

        @Override
        public void onCompleted() {
          node.onCompleted();
        }
      };
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
    channel.shutdownNow();
  }
}
