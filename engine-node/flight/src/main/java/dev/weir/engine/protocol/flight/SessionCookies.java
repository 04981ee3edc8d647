package dev.weir.engine.protocol.flight;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import org.apache.arrow.flight.CallHeaders;

/**
 * The session settings that a client stores in cookies. An empty string means that the setting has
 * no value.
 *
 * @param revision the number of responses that changed the settings; see {@link IssuedCookies}
 */
record SessionCookies(
    String schema, String cluster, String dialect, String transaction, long revision) {
  private static final String SCHEMA = "arrow_flight_session_id";
  private static final String CLUSTER = "weir_cluster";
  private static final String DIALECT = "weir_dialect";
  private static final String TRANSACTION = "weir_transaction";
  private static final String REVISION = "weir_revision";

  /**
   * Prefix of the cluster cookie's value. It keeps the value non-empty when no cluster is selected,
   * because some clients drop cookies with an empty value.
   */
  private static final String CLUSTER_PREFIX = "c";

  /** Keeps the transaction cookie non-empty, like {@link #CLUSTER_PREFIX}. */
  private static final String TRANSACTION_PREFIX = "t";

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  static SessionCookies of(CallHeaders incoming) {
    String revision = read(incoming, REVISION);
    return new SessionCookies(
        decode(read(incoming, SCHEMA)),
        decode(withoutPrefix(read(incoming, CLUSTER), CLUSTER_PREFIX)),
        read(incoming, DIALECT),
        withoutPrefix(read(incoming, TRANSACTION), TRANSACTION_PREFIX),
        NUMBER.matcher(revision).matches() ? Long.parseLong(revision) : 0);
  }

  /** Returns whether the client returned the cluster cookie, which is sent to every client. */
  static boolean areStored(CallHeaders incoming) {
    return read(incoming, CLUSTER).startsWith(CLUSTER_PREFIX);
  }

  SessionCookies withTransaction(String id) {
    return new SessionCookies(schema, cluster, dialect, id, revision);
  }

  /** Returns the next revision, with the settings that differ between the two arguments. */
  SessionCookies withChanges(SessionCookies before, SessionCookies after) {
    return new SessionCookies(
        after.schema.equals(before.schema) ? schema : after.schema,
        after.cluster.equals(before.cluster) ? cluster : after.cluster,
        after.dialect.equals(before.dialect) ? dialect : after.dialect,
        after.transaction.equals(before.transaction) ? transaction : after.transaction,
        revision + 1);
  }

  /** Returns the total length of the settings in characters. */
  int length() {
    return schema.length() + cluster.length() + dialect.length() + transaction.length();
  }

  /**
   * Sends the cookies that differ from those of the request.
   *
   * @param stored the result of {@link #areStored} for the request
   */
  void writeChanges(CallHeaders outgoing, SessionCookies received, boolean stored) {
    if (!schema.equals(received.schema)) {
      write(outgoing, SCHEMA, encode(schema));
    }
    if (!cluster.equals(received.cluster) || !stored) {
      write(outgoing, CLUSTER, CLUSTER_PREFIX + encode(cluster));
    }
    if (!dialect.equals(received.dialect)) {
      write(outgoing, DIALECT, dialect);
    }
    if (!transaction.equals(received.transaction)) {
      write(outgoing, TRANSACTION, TRANSACTION_PREFIX + transaction);
    }
    if (revision != received.revision) {
      write(outgoing, REVISION, Long.toString(revision));
    }
  }

  /** Sets a cookie, or deletes it if the value is empty. */
  static void write(CallHeaders outgoing, String name, String value) {
    outgoing.insert("set-cookie", name + "=" + (value.isEmpty() ? "; Max-Age=0" : value));
  }

  /** Returns the value of a cookie, or an empty string if it is absent. */
  static String read(CallHeaders incoming, String name) {
    if (!incoming.containsKey("cookie")) {
      return "";
    }
    for (String header : incoming.getAll("cookie")) {
      for (String cookie : header.split(";", -1)) {
        String[] parts = cookie.strip().split("=", 2);
        if (parts.length == 2 && parts[0].equals(name)) {
          return parts[1].replace("\"", "");
        }
      }
    }
    return "";
  }

  private static String withoutPrefix(String value, String prefix) {
    return value.startsWith(prefix) ? value.substring(prefix.length()) : "";
  }

  private static String encode(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decode(String value) {
    try {
      return new String(Base64.getUrlDecoder().decode(value), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return "";
    }
  }
}
