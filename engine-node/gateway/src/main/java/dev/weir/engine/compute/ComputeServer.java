package dev.weir.engine.compute;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.GracefulShutdown;
import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.contracts.tracing.GrpcTracing;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.result.OverflowStore;
import dev.weir.engine.task.StatementRunner;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC server through which gateways reach a compute node, together with the lease that makes
 * the node discoverable. Thread-safe.
 */
public final class ComputeServer implements AutoCloseable {
  /**
   * Maximum size of a task message from a gateway. Generous because statements with long parameter
   * lists are large.
   */
  private static final int TASK_BYTES_MAX = 64 << 20;

  private static final long STOP_SECONDS = 2;
  private static final long GATEWAY_PING_SECONDS = 10;

  private final ComputeConfig config;
  private final NodeTasks tasks;
  private final ComputeEndpoint endpoint;
  private final Server server;
  private final NodeLease lease;
  private final NodeStandby standby;

  private ComputeServer(
      ComputeConfig config,
      NodeTasks tasks,
      ComputeEndpoint endpoint,
      Server server,
      NodeLease lease,
      NodeStandby standby) {
    this.config = config;
    this.tasks = tasks;
    this.endpoint = endpoint;
    this.server = server;
    this.lease = lease;
    this.standby = standby;
  }

  /**
   * Starts the server and begins accepting queries.
   *
   * @param parser parses query text
   * @param runner executes queries; closed with the server
   * @param writes executes writes
   * @param files reads a byte range of a data file for a peer node; returns null unless the whole
   *     range is cached locally
   * @param caches supplies the usage of the caches, which the lease reports
   * @param releaseCaches empties the caches in memory, or returns false if they are in use
   * @param meta meta service, where the lease is renewed
   * @param token the warehouse's internal token
   * @throws WeirException PORT_IN_USE
   */
  public static ComputeServer open(
      EngineConfig engine,
      ComputeConfig config,
      Function<String, ParsedStatement> parser,
      DuckSessions sessions,
      StatementRunner runner,
      OverflowStore overflow,
      NodeWrites writes,
      Function<FileRange, byte @Nullable []> files,
      Supplier<CacheUsage> caches,
      BooleanSupplier releaseCaches,
      MetaServiceBlockingStub meta,
      ComponentToken token) {
    NodeTasks tasks = new NodeTasks(engine);
    ComputeEndpoint endpoint =
        new ComputeEndpoint(tasks, parser, sessions, runner, overflow, files);
    try {
      Server server =
          NettyServerBuilder.forAddress(
                  new InetSocketAddress(config.listenHost(), config.port()),
                  ComponentTls.serverCredentials(config.tls()))
              // A direct executor is safe because the handlers pass each call to another thread and
              // never block.
              .directExecutor()
              .intercept(token.serverInterceptor())
              .intercept(GrpcTracing.INTERNAL_SERVER)
              .maxInboundMessageSize(TASK_BYTES_MAX)
              .permitKeepAliveTime(KeepAlive.PING_INTERVAL_MIN.toSeconds(), TimeUnit.SECONDS)
              // A write stops when its gateway disappears without closing the connection.
              .keepAliveTime(GATEWAY_PING_SECONDS, TimeUnit.SECONDS)
              .fallbackHandlerRegistry(
                  VersionCheck.registryOf(List.of(endpoint, new WriteEndpoint(tasks, writes))))
              .build()
              .start();
      NodeStandby standby = new NodeStandby(config.standbyAfter(), tasks, releaseCaches).start();
      NodeLease lease =
          new NodeLease(
                  meta,
                  config,
                  engine.cluster(),
                  server.getPort(),
                  tasks::running,
                  caches,
                  standby::isActive)
              .start();
      return new ComputeServer(config, tasks, endpoint, server, lease, standby);
    } catch (IOException e) {
      tasks.close();
      endpoint.close();
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "the compute node cannot listen on "
              + config.listenHost()
              + ":"
              + config.port()
              + ": "
              + e.getMessage(),
          "Stop the process that uses the port, or choose another port.",
          e);
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.getPort();
  }

  /** Returns the number of queries and writes that the node has accepted and not yet finished. */
  public int running() {
    return tasks.running();
  }

  /** Returns whether the node has released its memory and has had no task since. */
  public boolean isInStandby() {
    return standby.isActive();
  }

  /**
   * Stops accepting queries, waits up to the configured timeout for running queries, and releases
   * the lease.
   */
  @Override
  public void close() {
    lease.drain();
    standby.close();
    tasks.drain(config.drainMillisMax());
    lease.close();
    GracefulShutdown.stop(server, STOP_SECONDS);
    tasks.close();
    endpoint.close();
  }
}
