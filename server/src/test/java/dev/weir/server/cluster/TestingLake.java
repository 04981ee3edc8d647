package dev.weir.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.meta.rest.RestRequest;
import dev.weir.meta.rest.RestResponse;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.s3.TestingS3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * A second Weir on its own S3 server, as another company's lake. Its catalog is behind OAuth2, and
 * vends session tokens that a second store endpoint accepts only a few times.
 */
final class TestingLake implements TestingQueryRunner, AutoCloseable {
  static final String CLIENT_SECRET = "client secret+&";
  private static final int READS_PER_SESSION = 5;

  final TestingRestWarehouse warehouse;
  final AtomicInteger accessToken = new AtomicInteger();
  final AtomicInteger catalogRequests = new AtomicInteger();
  final AtomicInteger expiredReads = new AtomicInteger();

  /** Changes the response to loading a table. */
  volatile UnaryOperator<String> rewrite = UnaryOperator.identity();

  private final Map<String, AtomicInteger> sessionReads = new ConcurrentHashMap<>();
  private final TestingS3Server s3 = TestingS3Server.start();
  private final HttpServer http =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final TestingRestWarehouse.Gateway gateway;

  TestingLake(Path root) throws Exception {
    Path keys = Files.createDirectories(root.resolve("keys"));
    Files.writeString(keys.resolve("access-key-id"), TestingS3Server.ACCESS_KEY);
    Files.writeString(keys.resolve("secret-access-key"), TestingS3Server.SECRET_KEY);
    String endpoint = s3.createBucket("lake", "house").endpoint();
    warehouse =
        new TestingRestWarehouse(
            root,
            StorageConfig.s3(
                StorageConfig.S3.of(endpoint, "us-east-1", "lake", "house", true, "file:" + keys)),
            Map.of());
    gateway = warehouse.startGateway();
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    http.createContext("/v1/oauth/tokens", this::issueToken);
    http.createContext("/v1/", this::serveCatalog);
    http.createContext("/lake/house/", this::serveObject);
    http.start();
  }

  /** Writes the secret {@code lake} of a warehouse. */
  static void writeSecret(Path root, String clientSecret) throws IOException {
    Path secret = Files.createDirectories(root.resolve("secrets/lake"));
    Files.writeString(secret.resolve("clientId"), "weir");
    Files.writeString(secret.resolve("clientSecret"), clientSecret);
    Files.writeString(secret.resolve("accessKey"), TestingS3Server.ACCESS_KEY);
    Files.writeString(secret.resolve("secretKey"), TestingS3Server.SECRET_KEY);
  }

  /** Returns the settings of a connection that checks for commits at every query. */
  ObjectNode settings(boolean vended) {
    String front = "http://127.0.0.1:" + http.getAddress().getPort();
    ObjectNode settings =
        JsonMappers.STRICT
            .createObjectNode()
            .put("type", "Iceberg")
            .put("secret", "lake")
            .put("requireTls", false)
            .put("refreshSeconds", 0);
    settings
        .putObject("store")
        .put("endpoint", vended ? front : "http://127.0.0.1:" + s3.port())
        .put("pathStyle", true);
    settings
        .putObject("catalog")
        .put("uri", front)
        .put("auth", "OAuth2")
        .put("vendedCredentials", vended)
        .putArray("allowedLocations")
        .add("s3://lake/house");
    return settings;
  }

  @Override
  public QueryGateway sql() {
    return gateway.sql();
  }

  Table table(String name) {
    return warehouse.catalog().loadTable(TableIdentifier.parse(name));
  }

  private void issueToken(HttpExchange exchange) throws IOException {
    String secret =
        fields(new String(exchange.getRequestBody().readAllBytes(), UTF_8)).get("client_secret");
    if (CLIENT_SECRET.equals(secret)) {
      reply(
          exchange, 200, "{\"access_token\": \"token" + accessToken + "\", \"expires_in\": 3600}");
    } else {
      reply(exchange, 401, "{\"error_description\": \"unknown secret " + secret + "\"}");
    }
  }

  private void serveCatalog(HttpExchange exchange) throws IOException {
    catalogRequests.incrementAndGet();
    if (!("Bearer token" + accessToken)
        .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      reply(exchange, 401, "{}");
      return;
    }
    URI uri = exchange.getRequestURI();
    Map<String, String> query = fields(Objects.requireNonNullElse(uri.getRawQuery(), ""));
    query.put("pageSize", "2");
    query.putIfAbsent("pageToken", "");
    RestResponse response =
        warehouse
            .metaNode()
            .icebergRest()
            .handle(
                new RestRequest(
                    exchange.getRequestMethod(),
                    uri.getRawPath().substring(1),
                    query,
                    Map.of(),
                    new byte[0],
                    ADMIN));
    ObjectNode body = (ObjectNode) JsonMappers.STRICT.readTree(response.body());
    if (exchange.getRequestHeaders().containsKey("X-Iceberg-Access-Delegation")) {
      String session = UUID.randomUUID().toString();
      sessionReads.put(session, new AtomicInteger());
      body.putObject("config")
          .put("s3.access-key-id", "vended")
          .put("s3.secret-access-key", "vended")
          .put("s3.session-token", session);
    }
    reply(
        exchange,
        response.status(),
        body.has("metadata") ? rewrite.apply(body.toString()) : body.toString());
  }

  private void serveObject(HttpExchange exchange) throws IOException {
    if (sessionReads
            .get(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token"))
            .incrementAndGet()
        > READS_PER_SESSION) {
      expiredReads.incrementAndGet();
      exchange.getResponseHeaders().set("Content-Type", "application/xml");
      reply(exchange, 400, "<Error><Code>ExpiredToken</Code><Message>expired</Message></Error>");
      return;
    }
    String key = exchange.getRequestURI().getPath().substring("/lake/house/".length());
    ObjectInfo object = warehouse.store().head(key).orElseThrow();
    long size = object.size();
    if (isHead(exchange)) {
      exchange.getResponseHeaders().set("ETag", object.etag());
      exchange.getResponseHeaders().set("Content-Length", Long.toString(size));
      exchange.getResponseHeaders().set("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
      reply(exchange, 200, "");
      return;
    }
    String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]", -1);
    int from = Integer.parseInt(range[1]);
    byte[] bytes = warehouse.store().readRange(key, from, Integer.parseInt(range[2]) - from + 1);
    exchange
        .getResponseHeaders()
        .set("Content-Range", "bytes %d-%d/%d".formatted(from, from + bytes.length - 1, size));
    reply(exchange, 206, bytes);
  }

  private static Map<String, String> fields(String encoded) {
    Map<String, String> fields = new HashMap<>();
    Stream.of(encoded.split("&", -1))
        .map(pair -> pair.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> fields.put(pair[0], URLDecoder.decode(pair[1], UTF_8)));
    return fields;
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    reply(exchange, status, body.getBytes(UTF_8));
  }

  private static void reply(HttpExchange exchange, int status, byte[] body) throws IOException {
    try (exchange) {
      if (isHead(exchange)) {
        exchange.sendResponseHeaders(status, -1);
        return;
      }
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static boolean isHead(HttpExchange exchange) {
    return exchange.getRequestMethod().equals("HEAD");
  }

  @Override
  public void close() throws Exception {
    http.stop(0);
    warehouse.close();
    s3.close();
  }
}
