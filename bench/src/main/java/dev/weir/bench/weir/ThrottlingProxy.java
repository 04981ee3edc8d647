package dev.weir.bench.weir;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A TCP proxy that simulates a remote HTTP server. It delays each request and throttles responses
 * to a bandwidth shared by all connections, counting requests and response bytes. Thread-safe.
 */
public final class ThrottlingProxy implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int CHUNKS_MAX = 64;
  private static final byte[] END_OF_STREAM = new byte[0];

  private record Chunk(byte[] bytes, long arrivesNanos) {}

  private final ServerSocket listener;
  private final int target;
  private final long latencyNanos;
  private final long bytesPerSecond;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicLong requests = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  /** Time at which the simulated link will have transferred all queued bytes. Guarded by this. */
  private long freeNanos = System.nanoTime();

  /**
   * Starts the proxy.
   *
   * @param target the server's port on the loopback interface
   * @param latencyMillis delay added to each request
   * @param bytesPerSecond combined bandwidth of all responses
   */
  public ThrottlingProxy(int target, int latencyMillis, long bytesPerSecond) throws IOException {
    this.target = target;
    this.latencyNanos = TimeUnit.MILLISECONDS.toNanos(latencyMillis);
    this.bytesPerSecond = bytesPerSecond;
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** Returns the URL that clients connect to. */
  public String endpoint() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /** Returns the number of GET requests so far. */
  public long requests() {
    return requests.get();
  }

  /** Returns the number of response bytes so far, including headers. */
  public long bytes() {
    return bytes.get();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        for (Socket socket : Arrays.asList(client, server)) {
          socket.setTcpNoDelay(true);
          sockets.add(socket);
        }
        Thread.ofPlatform().daemon().start(() -> forwardRequests(client, server));
        Thread.ofPlatform().daemon().start(() -> forwardResponses(server, client));
      } catch (IOException closed) {
        return;
      }
    }
  }

  /**
   * Forwards request data, delaying each chunk by the latency regardless of other chunks in flight.
   */
  private void forwardRequests(Socket from, Socket to) {
    BlockingQueue<Chunk> inFlight = new ArrayBlockingQueue<>(CHUNKS_MAX);
    Thread.ofPlatform().daemon().start(() -> deliver(inFlight, to));
    byte[] buffer = new byte[CHUNK_BYTES];
    try (Closeable ignored = from) {
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        if (count > 4 && buffer[0] == 'G' && buffer[1] == 'E' && buffer[2] == 'T') {
          requests.incrementAndGet();
        }
        inFlight.put(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + latencyNanos));
      }
    } catch (IOException | InterruptedException closed) {
      // The connection is closed, which also stops the opposite direction.
    } finally {
      boolean ignored = inFlight.offer(new Chunk(END_OF_STREAM, 0));
    }
  }

  private static void deliver(BlockingQueue<Chunk> inFlight, Socket to) {
    try (Closeable ignored = to) {
      OutputStream out = to.getOutputStream();
      for (Chunk chunk = inFlight.take(); chunk.bytes().length > 0; chunk = inFlight.take()) {
        TimeUnit.NANOSECONDS.sleep(chunk.arrivesNanos() - System.nanoTime());
        out.write(chunk.bytes());
      }
    } catch (IOException | InterruptedException closed) {
      // The connection is closed, which also stops the opposite direction.
    }
  }

  private void forwardResponses(Socket from, Socket to) {
    byte[] buffer = new byte[CHUNK_BYTES];
    try (Closeable first = from;
        Closeable second = to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        bytes.addAndGet(count);
        TimeUnit.NANOSECONDS.sleep(reserveLink(count) - System.nanoTime());
        out.write(buffer, 0, count);
      }
    } catch (IOException | InterruptedException closed) {
      // The connection is closed, which also stops the opposite direction.
    }
  }

  private synchronized long reserveLink(int count) {
    long now = System.nanoTime();
    freeNanos = Math.max(freeNanos, now) + count * TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
    return freeNanos;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
