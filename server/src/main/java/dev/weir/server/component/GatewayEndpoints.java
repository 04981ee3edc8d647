package dev.weir.server.component;

import dev.weir.config.ServerConfig;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.engine.GatewayNode;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.engine.protocol.scaling.DemandService;
import dev.weir.engine.protocol.scaling.ScalerServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The endpoints that a gateway serves only on Kubernetes: the gRPC API for web servers and workers,
 * and the external scaler that KEDA calls.
 */
final class GatewayEndpoints implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayEndpoints.class);

  /**
   * How long the gateway must receive no requests before it shuts down. The wait gives users time
   * to request further pages of a finished query's result.
   */
  private static final Duration QUIET = Duration.ofSeconds(10);

  private static final Duration DRAIN = Duration.ofSeconds(PodEnvironment.GATEWAY_DRAIN_SECONDS);

  /**
   * The time allowed for aborted statements to end, and for their clients to fetch the error,
   * before the endpoints close.
   */
  private static final Duration ABORT_DRAIN = Duration.ofSeconds(5);

  private static final Duration ABORT_QUIET = Duration.ofSeconds(1);

  private final Lifecycle lifecycle = new Lifecycle();
  private final GatewayComponent gateway;
  private final GatewayNode node;
  private final GatewayRpcServer queries;

  GatewayEndpoints(
      ServerSettings settings, PodTransports transports, GatewayComponent gateway, GatewayNode node)
      throws IOException {
    this.gateway = gateway;
    this.node = node;
    this.queries =
        lifecycle.add(
            GatewayRpcServer.open(
                transports.listen(PodEnvironment.INTERNAL_PORT),
                transports.token(),
                node.gateway(),
                gateway.uploads(),
                gateway.rows(),
                new DemandService(node.watch())));
    lifecycle.add(
        ScalerServer.open(
            new MetaConfig.Listen(PodTransports.ALL_INTERFACES, PodEnvironment.SCALER_PORT),
            node.watch(),
            otherGateways(settings.config(), PodEnvironment.SCALER_PORT)));
  }

  /**
   * Returns a supplier of the addresses of a port on the other gateways. It supplies an empty list
   * if no address is configured for them.
   */
  static Supplier<List<String>> otherGateways(ServerConfig config, int number) {
    Optional<String> all = config.gateway().allTarget();
    if (all.isEmpty()) {
      return List::of;
    }
    String port = ":" + number;
    DnsAddressResolver gateways =
        DnsAddressResolver.of(DnsAddressResolver.hostOf(all.get()) + port);
    String own = DnsAddressResolver.literal(config.address().orElse("")) + port;
    return () -> gateways.get().stream().filter(address -> !address.equals(own)).toList();
  }

  /** Waits until running queries have finished and their results have been fetched. */
  @Override
  public void close() {
    gateway.flight().startDraining();
    gateway.postgres().startDraining();
    if (!queries.drain(node::running, QUIET, DRAIN)) {
      LOG.atWarn()
          .addKeyValue("queries", node.running())
          .log("aborting queries that did not finish before shutdown");
      node.abortRunning();
      boolean unused = queries.drain(node::running, ABORT_QUIET, ABORT_DRAIN);
    }
    lifecycle.close();
  }
}
