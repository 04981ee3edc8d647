package dev.weir.engine.trino.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.trino.TrinoProperties;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a coordinator takes its catalog, access decisions, row filters and column masks
 * from the gateways. Each of them is optional in Trino's configuration, and without the last two it
 * would return unrestricted rows. The probes fail during analysis, so they need no worker.
 *
 * <p>Trino reads its configuration only at startup, so a verdict holds for the life of a process. A
 * query ID ends with the random ID of the process that runs the query. Thread-safe.
 */
final class EnforcementProbe {
  private static final int COORDINATORS_MAX = 1_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final TrinoName TABLE = new TrinoName("weir_probe", "t");
  private static final String SELECT =
      "SELECT c FROM " + TrinoProperties.CATALOG_NAME + "." + TABLE.schema() + "." + TABLE.table();
  private static final CatalogGrant CATALOG =
      new CatalogGrant(List.of(new CatalogGrant.Table(TABLE, null, null, Set.of())));

  /** An expression that Trino cannot resolve, and therefore quotes in its error message. */
  private static final String MARKER = "weir_probe_marker";

  private static final List<Probe> PROBES =
      List.of(
          new Probe(
              "access decisions",
              "SELECT 1 FROM system.runtime.nodes",
              TrinoPolicy.UNRESTRICTED,
              "Cannot access catalog system"),
          new Probe("row filters", SELECT, new TrinoPolicy(MARKER, Map.of()), MARKER),
          new Probe("column masks", SELECT, new TrinoPolicy("", Map.of("c", MARKER)), MARKER));

  private final BiFunction<QueryGrant, CatalogGrant, TrinoIdentity> identities;
  private final Cache<Coordinator, Boolean> verified =
      Caffeine.newBuilder().maximumSize(COORDINATORS_MAX).build();

  private record Probe(String subject, String sql, TrinoPolicy policy, String expectedError) {}

  private record Coordinator(URI url, String processId) {
    static Coordinator of(URI url, String queryId) {
      return new Coordinator(url, queryId.substring(queryId.lastIndexOf('_') + 1));
    }
  }

  EnforcementProbe(BiFunction<QueryGrant, CatalogGrant, TrinoIdentity> identities) {
    this.identities = identities;
  }

  void require(HttpClient http, URI url, String queryId) {
    Coordinator coordinator = Coordinator.of(url, queryId);
    if (verified.getIfPresent(coordinator) != null) {
      return;
    }
    try {
      for (Probe probe : PROBES) {
        check(coordinator, probe, run(http, url, probe));
      }
    } catch (IOException e) {
      throw unverified(url, e.toString(), e);
    } catch (InterruptedException e) {
      throw WeirException.interrupted("the query was cancelled", e);
    }
    verified.put(coordinator, true);
  }

  private static void check(Coordinator coordinator, Probe probe, JsonNode response) {
    URI url = coordinator.url();
    if (!Coordinator.of(url, response.path("id").asText()).equals(coordinator)) {
      throw unverified(url, "the coordinator has restarted", null);
    }
    JsonNode error = response.path("error");
    String message = error.path("message").asText();
    if (message.contains(probe.expectedError())) {
      return;
    }
    // A coordinator that has just started may list no nodes. A probe needs one only after analysis.
    boolean analyzed =
        !error.isObject() || error.path("errorName").asText().equals("NO_NODES_AVAILABLE");
    if (!analyzed && !error.path("errorType").asText().equals("USER_ERROR")) {
      throw unverified(url, message, null);
    }
    throw new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "Trino at "
            + url
            + " does not enforce Weir's "
            + probe.subject()
            + (analyzed ? "" : ": " + message),
        "Configure "
            + TrinoProperties.ACCESS_CONTROL
            + " and "
            + TrinoProperties.CATALOG
            + " as docs/using/trino.md describes, and restart Trino.");
  }

  /** Returns the last response to a probe's query. */
  private JsonNode run(HttpClient http, URI url, Probe probe)
      throws IOException, InterruptedException {
    QueryGrant grant =
        new QueryGrant(false, Set.of(), List.of(new QueryGrant.Table(TABLE, probe.policy())));
    HttpRequest.Builder submit =
        HttpRequest.newBuilder(url.resolve("/v1/statement"))
            .POST(HttpRequest.BodyPublishers.ofString(probe.sql()));
    identities.apply(grant, CATALOG).headers().forEach(submit::header);
    Instant deadline = Instant.now().plus(TIMEOUT);
    JsonNode response = send(http, submit);
    while (response.hasNonNull("nextUri")) {
      if (Instant.now().isAfter(deadline)) {
        throw new IOException("a probe did not finish within " + TIMEOUT.toSeconds() + " s");
      }
      String next = URI.create(response.get("nextUri").asText()).getRawPath();
      response = send(http, HttpRequest.newBuilder(url.resolve(next)));
    }
    return response;
  }

  private static JsonNode send(HttpClient http, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response =
        http.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      throw new IOException("HTTP status " + response.statusCode());
    }
    return JsonMappers.STRICT.readTree(response.body());
  }

  private static WeirException unverified(URI url, String reason, @Nullable Throwable cause) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "cannot verify that Trino at " + url + " enforces Weir's policies: " + reason,
        "Run the query again. If it still fails, check that Trino can reach the URLs in its "
            + TrinoProperties.ACCESS_CONTROL
            + " and "
            + TrinoProperties.CATALOG
            + ".",
        cause);
  }
}
