package dev.weir.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;

/**
 * A local listening port that must never be contacted, for testing that addresses in input are
 * rejected. Closing it fails the test if it received a connection.
 */
public final class UncalledHost implements AutoCloseable {
  private static final int CALLS_MAX = 50;

  private final ServerSocket socket;

  public UncalledHost() throws IOException {
    socket = new ServerSocket(0, CALLS_MAX, InetAddress.getLoopbackAddress());
  }

  /** Replaces {@code @HOST@} in the input with this address, and {@code @PORT@} with its port. */
  public String substitute(String input) {
    String port = String.valueOf(socket.getLocalPort());
    return input.replace("@HOST@", "127.0.0.1:" + port).replace("@PORT@", port);
  }

  @Override
  public void close() throws IOException {
    try (socket) {
      socket.setSoTimeout(1);
      assertThatThrownBy(socket::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }
}
