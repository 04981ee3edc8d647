package dev.weir.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;

/**
 * An address that input names and nobody may call, for tests of what is refused: a port of this
 * machine that the test itself listens at. Closing it fails when somebody has connected.
 */
public final class UncalledHost implements AutoCloseable {
  private static final int CALLS_MAX = 50;

  private final ServerSocket socket;

  public UncalledHost() throws IOException {
    socket = new ServerSocket(0, CALLS_MAX, InetAddress.getLoopbackAddress());
  }

  /** The input with this address in the place of {@code @HOST@}, and its port in {@code @PORT@}. */
  public String in(String input) {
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
