package dev.weir.e2e.acceptance;

import dev.weir.e2e.cluster.pki.Credential;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * A minimal HTTP client for an ingress that verifies the certificate chain and host name. The JDK's
 * HTTP client is not used because it cannot override name resolution.
 *
 * @param host the virtual host to request
 * @param httpPort loopback port that forwards to the ingress's HTTP port
 * @param httpsPort loopback port that forwards to the ingress's HTTPS port
 * @param tls defines the trusted CAs
 */
record IngressClient(String host, int httpPort, int httpsPort, SSLContext tls) {
  private static final int TIMEOUT_MILLIS = 60_000;

  /**
   * A TLS key exchange group that all servers support. Offering only one saves CPU time: by default
   * the JDK generates two key shares per connection.
   */
  private static final String[] GROUP = {"x25519"};

  private static final Pattern ID = Pattern.compile("\"id\":\"([^\"]+)\"");

  /** Creates a client that trusts only the given CA. */
  static IngressClient trusting(Credential ca, String host, int httpPort, int httpsPort) {
    try {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "authority",
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(ca.certificatePem())));
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      return new IngressClient(host, httpPort, httpsPort, tls);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a client for another virtual host on the same ingress. */
  IngressClient at(String otherHost) {
    return new IngressClient(otherHost, httpPort, httpsPort, tls);
  }

  /** Sends a GET over plain HTTP and returns the raw response, including the status line. */
  String plain(String path) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
      return exchange(socket, "GET", path, "", "");
    }
  }

  /** Sends an unauthenticated GET over TLS and returns the raw response. */
  String get(String path) throws IOException {
    return secure("GET", path, "", "");
  }

  /** Sends an authenticated GET over TLS and returns the raw response. */
  String get(String path, String token) throws IOException {
    return secure("GET", path, bearer(token), "");
  }

  /** Sends an authenticated POST over TLS and returns the raw response. */
  String post(String path, String token, String json) throws IOException {
    return secure("POST", path, bearer(token) + "Content-Type: application/json\r\n", json);
  }

  /** Runs a query to completion as the web UI does, and returns the raw response with its rows. */
  String query(String sql, String token) throws IOException {
    String taken = post("/api/v1/queries", token, "{\"sql\": \"" + sql + "\"}");
    Matcher id = ID.matcher(taken);
    if (!id.find()) {
      throw new IOException("the query was not accepted: " + taken);
    }
    String query = "/api/v1/queries/" + id.group(1);
    String response = get(query + "/events", token);
    return response.contains("\"state\":\"SUCCEEDED\"") ? get(query + "/rows", token) : response;
  }

  private static String bearer(String token) {
    return "Authorization: Bearer " + token + "\r\n";
  }

  private String secure(String method, String path, String headers, String body)
      throws IOException {
    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), httpsPort);
        SSLSocket socket =
            (SSLSocket) tls.getSocketFactory().createSocket(plain, host, httpsPort, true)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      parameters.setNamedGroups(GROUP);
      socket.setSSLParameters(parameters);
      return exchange(socket, method, path, headers, body);
    }
  }

  private String exchange(Socket socket, String method, String path, String headers, String body)
      throws IOException {
    socket.setSoTimeout(TIMEOUT_MILLIS);
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    String head =
        "%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nContent-Length: %d\r\n%s\r\n"
            .formatted(method, path, host, content.length, headers);
    socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
    socket.getOutputStream().write(content);
    socket.getOutputStream().flush();
    byte[] read = socket.getInputStream().readAllBytes();
    if (read.length == 0) {
      throw new EOFException("the connection closed without a response");
    }
    return new String(read, StandardCharsets.UTF_8);
  }
}
