package dev.weir.e2e.cluster.local;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Where the parts of a control plane listen.
 *
 * @param address by which the API server is reached by the other parts
 * @param bindAddress on which it listens
 * @param apiPort of the API server
 * @param etcdPort for clients of etcd, on loopback
 * @param etcdPeerPort for other members, of which there are none, on loopback
 * @param controllerManagerPort health of the controller manager, on loopback
 * @param schedulerPort health of the scheduler, on loopback
 */
record ControlPlaneEndpoints(
    String address,
    String bindAddress,
    int apiPort,
    int etcdPort,
    int etcdPeerPort,
    int controllerManagerPort,
    int schedulerPort) {
  private static final int PORT_MIN = 11_000;
  private static final int PORT_MAX = 30_000;
  private static final int ATTEMPTS_MAX = 100;

  /** Keeps the sockets from the garbage collector, which would close them. */
  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  /** In a network namespace of its own, where every port is free. */
  static ControlPlaneEndpoints inNamespace() {
    return new ControlPlaneEndpoints(
        ClusterLayout.CONTROL_PLANE_ADDRESS,
        "0.0.0.0",
        ClusterLayout.API_PORT,
        2379,
        2380,
        10257,
        10259);
  }

  /** On the host's loopback. */
  static ControlPlaneEndpoints onFreePorts() {
    List<Integer> ports = freePorts(5);
    return new ControlPlaneEndpoints(
        ClusterLayout.LOOPBACK,
        ClusterLayout.LOOPBACK,
        ports.get(0),
        ports.get(1),
        ports.get(2),
        ports.get(3),
        ports.get(4));
  }

  /**
   * Different free ports of loopback. Building the programs that listen on them can take minutes.
   * So the ports lie below the range from which Linux picks ports for other sockets, and a UDP
   * socket with the same number reserves each against other clusters and tests until this JVM ends.
   */
  static List<Integer> freePorts(int count) {
    List<Integer> ports =
        ThreadLocalRandom.current()
            .ints(ATTEMPTS_MAX, PORT_MIN, PORT_MAX)
            .filter(ControlPlaneEndpoints::reserve)
            .limit(count)
            .boxed()
            .toList();
    if (ports.size() < count) {
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "too few ports from " + PORT_MIN + " to " + PORT_MAX + " are free",
          "Stop programs that listen there and try again.");
    }
    return ports;
  }

  boolean onLoopback() {
    return address.equals(ClusterLayout.LOOPBACK);
  }

  String server() {
    return "https://" + address + ":" + apiPort;
  }

  String etcd() {
    return "http://" + ClusterLayout.LOOPBACK + ":" + etcdPort;
  }

  String etcdPeer() {
    return "http://" + ClusterLayout.LOOPBACK + ":" + etcdPeerPort;
  }

  private static synchronized boolean reserve(int port) {
    try {
      RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      return true;
    } catch (BindException taken) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
