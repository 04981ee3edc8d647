package dev.weir.engine.protocol.postgres.wire;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A parsed message from a client. An empty name means the unnamed statement or portal. */
public sealed interface FrontendMessage {

  /** The messages without content. */
  enum Signal implements FrontendMessage {
    SSL_REQUEST,
    GSS_REQUEST,
    SYNC,
    FLUSH,
    COPY_DONE,
    TERMINATE
  }

  /** Opens a session with version 3.{@code minorVersion} of the protocol. */
  record Startup(int minorVersion, Map<String, String> parameters) implements FrontendMessage {}

  /**
   * Cancels the statement of another connection.
   *
   * @param forwarded whether another gateway sent it, in which case it is not forwarded again
   */
  record CancelRequest(int processId, int secret, boolean forwarded) implements FrontendMessage {}

  record Password(String token) implements FrontendMessage {
    @Override
    public String toString() {
      return "Password";
    }
  }

  record Query(String sql) implements FrontendMessage {}

  /** Prepares a statement. A parameter's OID is 0 if the server is to infer its type. */
  record Parse(String name, String sql, List<Integer> parameterOids) implements FrontendMessage {}

  record Bind(
      String portal,
      String statement,
      Formats parameterFormats,
      List<byte @Nullable []> values,
      Formats resultFormats)
      implements FrontendMessage {}

  record Describe(boolean portal, String name) implements FrontendMessage {}

  /** Runs a portal until it has returned {@code rowsMax} rows, or to its end if that is 0. */
  record Execute(String portal, int rowsMax) implements FrontendMessage {}

  record Close(boolean portal, String name) implements FrontendMessage {}

  record CopyData(ByteBuffer data) implements FrontendMessage {}

  record CopyFail(String reason) implements FrontendMessage {}
}
