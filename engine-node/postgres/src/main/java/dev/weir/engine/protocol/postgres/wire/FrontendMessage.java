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

  /** The response to the request for a password. Its string form omits the token. */
  record Password(String token) implements FrontendMessage {
    @Override
    public String toString() {
      return "Password";
    }
  }

  /** Runs any number of statements in the simple protocol. */
  record Query(String sql) implements FrontendMessage {}

  /** Prepares a statement. A parameter's OID is 0 if the server is to infer its type. */
  record Parse(String name, String sql, List<Integer> parameterOids) implements FrontendMessage {}

  /** Creates a portal from a prepared statement. A null value is NULL. */
  record Bind(
      String portal,
      String statement,
      Formats parameterFormats,
      List<byte @Nullable []> values,
      Formats resultFormats)
      implements FrontendMessage {}

  /** Requests the result columns of a portal, or of a statement with its parameter types. */
  record Describe(boolean portal, String name) implements FrontendMessage {}

  /** Runs a portal until it has returned {@code rowsMax} rows, or to its end if that is 0. */
  record Execute(String portal, int rowsMax) implements FrontendMessage {}

  /** Closes a portal or a prepared statement. */
  record Close(boolean portal, String name) implements FrontendMessage {}

  /** A part of the data of COPY FROM STDIN. It need not end with a row. */
  record CopyData(ByteBuffer data) implements FrontendMessage {}

  /** Aborts COPY FROM STDIN. */
  record CopyFail(String reason) implements FrontendMessage {}
}
