package dev.weir.operator.component;

import dev.weir.contracts.config.PodEnvironment;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Where the operator calls the parts of a Warehouse. Thread-safe. */
public interface Addresses {

  /**
   * A host and a port.
   *
   * @param host name or address
   * @param port of TCP
   */
  record HostPort(String host, int port) {}

  /** MetaService of one member. */
  HostPort metaService(WarehouseNames names, int ordinal);

  /** The log of one member, as the other members reach it. */
  HostPort metaLog(WarehouseNames names, int ordinal);

  /** The web app's REST API. */
  URI web(WarehouseNames names);

  /** Where the ready gateways take calls of other parts; empty when the lookup fails. */
  List<HostPort> gateways(WarehouseNames names);

  /** The DNS names of the Services, for an operator that runs in the cluster. */
  static Addresses inCluster() {
    return new Addresses() {
      @Override
      public HostPort metaService(WarehouseNames names, int ordinal) {
        return new HostPort(names.metaMemberHost(ordinal), PodEnvironment.META_PORT);
      }

      @Override
      public HostPort metaLog(WarehouseNames names, int ordinal) {
        return new HostPort(names.metaMemberHost(ordinal), PodEnvironment.RAFT_PORT);
      }

      @Override
      public URI web(WarehouseNames names) {
        return URI.create(names.webApiUrl());
      }

      @Override
      public List<HostPort> gateways(WarehouseNames names) {
        try {
          return Arrays.stream(InetAddress.getAllByName(names.host(names.gatewayPods())))
              .map(address -> new HostPort(address.getHostAddress(), PodEnvironment.PARTS_PORT))
              .toList();
        } catch (UnknownHostException nobody) {
          return List.of();
        }
      }
    };
  }
}
