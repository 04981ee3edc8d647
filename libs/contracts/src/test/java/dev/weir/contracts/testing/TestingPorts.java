package dev.weir.contracts.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;

/**
 * Allocates loopback ports for servers that start later or restart. The ports are below Linux's
 * ephemeral range. A UDP socket with the same number reserves each port until this JVM exits, so no
 * other test gets it, in any JVM. Thread-safe.
 */
public final class TestingPorts {
  /** {@code weir up --port P} serves Flight SQL on P plus this offset. */
  public static final int FLIGHT_PORT_DISTANCE = 10;

  /** {@code weir up --port P} serves the PostgreSQL protocol on P plus this offset. */
  public static final int POSTGRES_PORT_DISTANCE = 32;

  private static final int PORT_MIN = 11_000;
  private static final int PORT_MAX = 30_000;
  private static final int ATTEMPTS_MAX = 100;

  /** Keeps the sockets reachable, because garbage collection would close them. */
  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  private TestingPorts() {}

  /** Reserves and returns a free port. */
  public static int findFree() {
    return find(TestingPorts::reserve);
  }

  /** Reserves and returns a port for {@code weir up} whose other ports are also free. */
  public static int findFreeForWeir() {
    return find(
        port ->
            reserve(port)
                && reserve(port + FLIGHT_PORT_DISTANCE)
                && reserve(port + POSTGRES_PORT_DISTANCE));
  }

  private static int find(IntPredicate reserve) {
    return ThreadLocalRandom.current()
        .ints(ATTEMPTS_MAX, PORT_MIN, PORT_MAX)
        .filter(reserve)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no free port in " + ATTEMPTS_MAX + " attempts"));
  }

  /** Reserves a port. Returns false if it is already reserved or a process listens on it. */
  static synchronized boolean reserve(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try {
      RESERVATIONS.add(new DatagramSocket(port, loopback));
      new ServerSocket(port, 1, loopback).close();
      return true;
    } catch (BindException taken) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
