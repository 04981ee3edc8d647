package dev.weir.operator;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that start later. They lie below the range from which Linux picks a port for
 * other sockets, and each is handed out once: Linux may pick the same free port twice. Thread-safe.
 */
public final class TestingPorts {
  private static final int PORT_MAX = 32_767;

  /** Random, so that JVMs that run at the same time use different ports. */
  private static int next = ThreadLocalRandom.current().nextInt(10_000, 30_000);

  private TestingPorts() {}

  /** A port of loopback on which nothing listens. */
  public static synchronized int findFree() throws IOException {
    while (next <= PORT_MAX) {
      try (ServerSocket socket = new ServerSocket(next++, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (BindException expected) {
        // Another program listens there.
      }
    }
    throw new BindException("no free port up to " + PORT_MAX);
  }
}
