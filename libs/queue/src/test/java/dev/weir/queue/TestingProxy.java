package dev.weir.queue;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A TCP proxy on loopback that can drop all traffic silently, as a deleted pod's address does. */
public final class TestingProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final int target;

  /**
   * Counts the switches between forwarding and dropping traffic, so it is odd while traffic is
   * dropped. A connection works only while this counter has the value that it had when the
   * connection was opened.
   */
  private volatile int epoch;

  public TestingProxy(int target) throws IOException {
    this.target = target;
    Thread.startVirtualThread(this::accept);
  }

  /** Returns the port to connect to. */
  public int port() {
    return server.getLocalPort();
  }

  /**
   * Drops all traffic: permanently on existing connections, and on new ones until {@link #restore}.
   */
  public synchronized void blackHole() {
    epoch++;
  }

  /** Lets new connections work again. */
  public synchronized void restore() {
    epoch++;
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        connect(server.accept());
      } catch (IOException e) {
        // The proxy was closed, or the target is down and the client was disconnected.
      }
    }
  }

  private void connect(Socket client) throws IOException {
    sockets.add(client);
    int connectionEpoch = epoch;
    if (connectionEpoch % 2 == 1) {
      return;
    }
    try {
      Socket upstream = new Socket(InetAddress.getLoopbackAddress(), target);
      sockets.add(upstream);
      Thread.startVirtualThread(() -> copy(client, upstream, connectionEpoch, true));
      Thread.startVirtualThread(() -> copy(upstream, client, connectionEpoch, false));
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  /**
   * Copies one direction of a connection. When traffic is dropped, the server's side of the
   * connection is closed, so that the server releases its locks as if it had restarted.
   */
  private void copy(Socket from, Socket to, int connectionEpoch, boolean toServer) {
    byte[] buffer = new byte[8192];
    try {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int n = in.read(buffer); n >= 0 && epoch == connectionEpoch; n = in.read(buffer)) {
        to.getOutputStream().write(buffer, 0, n);
      }
    } catch (IOException e) {
      // One side closed the connection.
    }
    closeQuietly(toServer || epoch == connectionEpoch ? to : from);
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is already closed.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    sockets.forEach(TestingProxy::closeQuietly);
  }
}
