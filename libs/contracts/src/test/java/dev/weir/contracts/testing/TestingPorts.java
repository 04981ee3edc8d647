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
 * Loopback ports for servers that start later or restart. They lie below the range from which Linux
 * picks ports for other sockets. A UDP socket with the same number reserves each port until this
 * JVM ends, so no other test gets it, in any JVM. Thread-safe.
 */
public final class TestingPorts {
  /** {@code weir up --port P} serves Flight SQL on P plus this. */
  public static final int FLIGHT_PORT_DISTANCE = 10;

  private static final int PORT_MIN = 11_000;
  private static final int PORT_MAX = 30_000;
  private static final int ATTEMPTS_MAX = 100;

  /** Keeps the sockets from the garbage collector, which would close them. */
  private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

  private TestingPorts() {}

  /** A port on which nothing listens. */
  public static int findFree() {
    return find(TestingPorts::reserve);
  }

  /** A port for {@code weir up}: its Flight SQL port is free too. */
  public static int findFreeForWeir() {
    return find(port -> reserve(port) && reserve(port + FLIGHT_PORT_DISTANCE));
  }

  private static int find(IntPredicate reserve) {
    return ThreadLocalRandom.current()
        .ints(ATTEMPTS_MAX, PORT_MIN, PORT_MAX)
        .filter(reserve)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no free port in " + ATTEMPTS_MAX + " attempts"));
  }

  /** Returns false if the port is reserved already or a program listens there. */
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
