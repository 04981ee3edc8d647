package dev.weir.engine.protocol.grpc;

import com.google.protobuf.ByteString;
import dev.weir.contracts.query.v1.Chunk;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;

/**
 * An output stream that sends bytes to a gRPC client in chunks, blocking while the client is not
 * ready. Must be written by a single thread other than the gRPC call's thread.
 */
final class ChunkedResponseStream extends OutputStream {
  private static final int CHUNK_BYTES = 256 << 10;

  private final ServerCallStreamObserver<Chunk> client;
  private final byte[] chunk = new byte[CHUNK_BYTES];
  private int filled;

  /** Must be called on the gRPC call's thread before the handler returns. */
  ChunkedResponseStream(ServerCallStreamObserver<Chunk> client) {
    this.client = client;
    client.setOnReadyHandler(this::wake);
    client.setOnCancelHandler(this::wake);
  }

  private synchronized void wake() {
    notifyAll();
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int from = offset;
    int left = length;
    while (left > 0) {
      int taken = Math.min(left, CHUNK_BYTES - filled);
      System.arraycopy(bytes, from, chunk, filled, taken);
      filled += taken;
      from += taken;
      left -= taken;
      if (filled == CHUNK_BYTES) {
        send();
      }
    }
  }

  /** Sends the remaining bytes and completes the call. */
  @Override
  public void close() throws IOException {
    if (filled > 0) {
      send();
    }
    client.onCompleted();
  }

  private void send() throws IOException {
    awaitReady();
    client.onNext(Chunk.newBuilder().setContent(ByteString.copyFrom(chunk, 0, filled)).build());
    filled = 0;
  }

  private synchronized void awaitReady() throws IOException {
    try {
      while (!client.isReady()) {
        if (client.isCancelled()) {
          throw new IOException("the client disconnected");
        }
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the gateway is shutting down");
    }
  }
}
