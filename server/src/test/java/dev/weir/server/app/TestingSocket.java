package dev.weir.server.app;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A client of the live WebSocket that records the messages it receives. */
final class TestingSocket implements WebSocket.Listener, AutoCloseable {
  private static final int TIMEOUT_SECONDS = 60;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
  private final CompletableFuture<Integer> closed = new CompletableFuture<>();
  private final StringBuilder partial = new StringBuilder();
  private WebSocket socket;

  private TestingSocket() {}

  /**
   * Opens a socket. {@code headers} alternates names and values. Rethrows the WebSocket client's
   * exception on failure.
   */
  static TestingSocket open(URI base, String... headers) {
    TestingSocket opened = new TestingSocket();
    WebSocket.Builder builder = CLIENT.newWebSocketBuilder();
    for (int i = 0; i < headers.length; i += 2) {
      builder.header(headers[i], headers[i + 1]);
    }
    opened.socket = builder.buildAsync(address(base), opened).join();
    return opened;
  }

  static TestingSocket as(TestingApi user) {
    return open(user.base(), "Authorization", "Bearer " + user.token());
  }

  private static URI address(URI base) {
    return URI.create("ws://" + base.getAuthority() + "/api/v1/live");
  }

  TestingSocket send(String message) {
    socket.sendText(message, true).join();
    return this;
  }

  TestingSocket sendPart(String part, boolean last) {
    socket.sendText(part, last).join();
    return this;
  }

  TestingSocket sendBytes(byte[] message) {
    socket.sendBinary(ByteBuffer.wrap(message), true).join();
    return this;
  }

  /** Waits for and returns the next message. */
  JsonNode next() {
    try {
      String message = messages.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (message == null) {
        throw new AssertionError("no message arrived; close code: " + closed.getNow(null));
      }
      return TestingApi.json(message);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns whether an unread message has arrived. */
  boolean hasNext() {
    return !messages.isEmpty();
  }

  /** Waits for the server to close the socket and returns the close code. */
  int closeCode() {
    return closed.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }

  boolean isOpen() {
    return !closed.isDone();
  }

  @Override
  public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
    partial.append(data);
    if (last) {
      messages.add(partial.toString());
      partial.setLength(0);
    }
    from.request(1);
    return null;
  }

  @Override
  public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
    closed.complete(code);
    return null;
  }

  @Override
  public void onError(WebSocket from, Throwable failure) {
    closed.completeExceptionally(failure);
  }

  /**
   * Sends a close frame and waits for the server's close frame. A failure to send is ignored: if
   * the server closed first, the client library has already replied or is replying.
   */
  @Override
  public void close() {
    socket.sendClose(WebSocket.NORMAL_CLOSURE, "").exceptionally(output -> socket).join();
    if (!socket.isInputClosed()) {
      closed.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).exceptionally(gone -> -1).join();
    }
  }
}
