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
 * The addresses and ports of the control plane components.
 *
 * @param address the address at which other components reach the API server
 * @param bindAddress the address that the API server binds to
 * @param apiPort the API server's port
 * @param etcdPort etcd's client port, on loopback
 * @param etcdPeerPort etcd's peer port, on loopback; unused because etcd has a single member
 * @param controllerManagerPort the controller manager's health port, on loopback
 * @param schedulerPort the scheduler's health port, on loopback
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

  /**
   * The UDP sockets that reserve ports. They are referenced here so that garbage collection does
   * not close them.
   */
  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  /** Returns the default ports, for a control plane in its own network namespace. */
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

  /** Returns free ports on the host's loopback interface. */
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
   * Reserves distinct free loopback ports. Minutes may pass before they are bound, because the
   * executables may have to be built first. The ports are therefore below Linux's ephemeral range,
   * so that the kernel does not assign them. A UDP socket on each port marks it as taken for other
   * clusters and tests until this JVM exits.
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
          "not enough free ports between " + PORT_MIN + " and " + PORT_MAX,
          "Free some ports in the reported range, then start the cluster again.");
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
