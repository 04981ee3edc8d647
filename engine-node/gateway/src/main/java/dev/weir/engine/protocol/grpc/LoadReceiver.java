package dev.weir.engine.protocol.grpc;

import com.google.protobuf.ByteString;
import dev.weir.contracts.query.v1.LoadPart;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Exposes a file that a client uploads in chunks as an input stream for another thread. A new chunk
 * is requested only when one is consumed, so at most a few are buffered.
 */
final class LoadReceiver extends InputStream implements StreamObserver<LoadPart> {
  private static final int BUFFERED_CHUNKS_MAX = 4;

  private final ServerCallStreamObserver<?> client;
  private final Deque<LoadPart> chunks = new ArrayDeque<>();
  private InputStream current = InputStream.nullInputStream();
  private boolean ended;
  private @Nullable Throwable clientError;

  /** Must be called on the gRPC call's thread before the handler returns. */
  LoadReceiver(ServerCallStreamObserver<?> client) {
    this.client = client;
    client.disableAutoRequest();
    client.request(BUFFERED_CHUNKS_MAX);
  }

  @Override
  public synchronized void onNext(LoadPart chunk) {
    chunks.add(chunk);
    notifyAll();
  }

  @Override
  public synchronized void onError(Throwable failure) {
    clientError = failure;
    notifyAll();
  }

  @Override
  public synchronized void onCompleted() {
    ended = true;
    notifyAll();
  }

  /**
   * Returns the next chunk, or null after the last.
   *
   * @throws IOException if the client aborted the upload
   */
  synchronized @Nullable LoadPart take() throws IOException {
    try {
      while (chunks.isEmpty() && !ended && clientError == null) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the gateway is shutting down");
    }
    if (clientError != null) {
      throw new IOException("the client disconnected during the upload", clientError);
    }
    LoadPart chunk = chunks.poll();
    if (chunk != null) {
      client.request(1);
    }
    return chunk;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read = current.read(into, offset, length);
    while (read < 0) {
      LoadPart chunk = take();
      if (chunk == null) {
        return -1;
      }
      ByteString content = chunk.getContent();
      current = content.newInput();
      read = content.isEmpty() ? -1 : current.read(into, offset, length);
    }
    return read;
  }
}
