package dev.weir.operator.runtime;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.engine.protocol.scaling.ClusterWatch;
import dev.weir.engine.protocol.scaling.DemandService;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A fake gateway with a real admission queue and demand service. Its queries are not executed; they
 * count as running until the test ends them.
 */
final class TestingDemandGateway implements AutoCloseable {
  private static final int PLACES = 1_000;

  private final AdmissionController admission = new AdmissionController(PLACES, 0);
  private final Deque<AdmissionController.Permit> running = new ArrayDeque<>();
  private final Server server;

  /**
   * @param cluster the cluster whose queue the gateway holds
   * @param token supplies the components' token on each call
   * @param tls the TLS configuration of the Warehouse's gateways
   */
  TestingDemandGateway(String cluster, Supplier<ComponentToken> token, ComponentTls tls)
      throws IOException {
    Cluster only = new Cluster(cluster, admission, new NoRunner(), () -> 1);
    server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress("127.0.0.1", 0), ComponentTls.serverCredentials(tls))
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .intercept(requireToken(token))
            .addService(new DemandService(new ClusterWatch(() -> List.of(only))))
            .build()
            .start();
  }

  private static ServerInterceptor requireToken(Supplier<ComponentToken> token) {
    return new ServerInterceptor() {
      @Override
      public <Q, A> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return token.get().serverInterceptor().interceptCall(call, headers, next);
      }
    };
  }

  HostPort address() {
    return new HostPort("127.0.0.1", server.getPort());
  }

  /** Sets the number of running queries. */
  synchronized void run(int queries) throws InterruptedException {
    while (running.size() < queries) {
      running.push(admission.acquire("ada", null, () -> TimeUnit.SECONDS.toNanos(1)));
    }
    while (running.size() > queries) {
      running.pop().close();
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
  }

  private static final class NoRunner implements StatementRunner {
    @Override
    public void run(StatementTask task, Watcher watcher, BatchSink sink) {
      throw new AssertionError("it runs nothing");
    }

    @Override
    public void close() {}
  }
}
