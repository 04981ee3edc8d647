package dev.weir.cli.standalone;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Checks the availability of loopback ports. */
final class LoopbackPorts {
  private LoopbackPorts() {}

  /**
   * Fails with PORT_IN_USE if {@code port} cannot be bound. {@code purpose} names the port in the
   * message.
   */
  static void requireFree(int port, String purpose) {
    if (!isFree(port)) {
      throw new WeirException(
          ErrorCode.PORT_IN_USE,
          "Port " + port + " (" + purpose + ") is in use by another process.",
          "Choose another HTTP port with --port P. Flight SQL then listens on P + 10.");
    }
  }

  static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /** Returns a currently free port without reserving it. */
  static int findFree() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
