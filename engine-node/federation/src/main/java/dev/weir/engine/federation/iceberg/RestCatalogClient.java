package dev.weir.engine.federation.iceberg;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.iceberg.CatalogHttp.Response;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.iceberg.rest.RESTUtil;
import org.jspecify.annotations.Nullable;

/**
 * The read operations of the Iceberg REST protocol. Iceberg's own client is not used, because it
 * lets the server choose the URLs that receive credentials, and the classes to load. Thread-safe.
 */
final class RestCatalogClient {
  /** Joins the levels of a nested namespace into the one level that a connection's schema has. */
  static final String LEVEL_SEPARATOR = "$";

  private static final int ENTRIES_MAX = 10_000;
  private static final int PAGES_MAX = 1_000;
  private static final Pattern PREFIX = Pattern.compile("(?:[\\w.~:@=,+/-]|%\\p{XDigit}{2})*+");

  /** The responses for a namespace that is hidden or gone. */
  private static final Set<Integer> INVISIBLE = Set.of(403, 404);

  /** Includes the responses of catalogs without nested namespaces. */
  private static final Set<Integer> NO_CHILDREN = Set.of(400, 403, 404, 406, 501);

  private record Routing(String prefix, String separator) {}

  private final CatalogHttp http;
  private final @Nullable String warehouse;
  private volatile @Nullable Routing routing;

  RestCatalogClient(CatalogHttp http, @Nullable String warehouse) {
    this.http = http;
    this.warehouse = warehouse;
  }

  /** Returns the namespaces directly below {@code parent}, which is empty for the top level. */
  List<List<String>> listNamespaces(List<String> parent) {
    List<JsonNode> found =
        parent.isEmpty()
            ? list("namespaces", Map.of(), "namespaces", Set.of())
            : list(
                "namespaces",
                Map.of("parent", String.join(routing().separator(), parent)),
                "namespaces",
                NO_CHILDREN);
    return found.stream()
        .map(levels -> levels.valueStream().map(JsonNode::asText).toList())
        .filter(
            levels ->
                levels.size() > parent.size() && levels.subList(0, parent.size()).equals(parent))
        .toList();
  }

  List<TableName> listTables(String schema) {
    return list(tablesPath(schema), Map.of(), "identifiers", INVISIBLE).stream()
        .map(table -> new TableName(schema, table.path("name").asText()))
        .toList();
  }

  /** Loads a table with all of its snapshots. */
  Response loadTable(TableName table) {
    return http.get(pathOf(table), Map.of(), Map.of());
  }

  /** Loads a table without its history, which is enough for its columns or its credentials. */
  Response loadCurrent(TableName table, boolean withCredentials) {
    return http.get(
        pathOf(table),
        Map.of("snapshots", "refs"),
        withCredentials ? Map.of("X-Iceberg-Access-Delegation", "vended-credentials") : Map.of());
  }

  private String pathOf(TableName table) {
    return routing().prefix()
        + tablesPath(table.schema())
        + '/'
        + RESTUtil.encodePathSegment(table.table());
  }

  private String tablesPath(String schema) {
    return "namespaces/"
        + RESTUtil.encodePathSegment(schema.replace(LEVEL_SEPARATOR, routing().separator()))
        + "/tables";
  }

  private List<JsonNode> list(
      String path, Map<String, String> filter, String field, Set<Integer> empty) {
    List<JsonNode> entries = new ArrayList<>();
    Map<String, String> query = new HashMap<>(filter);
    for (int page = 0; page < PAGES_MAX && entries.size() <= ENTRIES_MAX; page++) {
      Response response = http.get(routing().prefix() + path, query, Map.of());
      if (page == 0 && empty.contains(response.status())) {
        return entries;
      }
      JsonNode body = http.require(response, "listing " + path);
      body.path(field).forEach(entries::add);
      String next = body.path("next-page-token").asText("");
      if (next.isEmpty()) {
        return entries;
      }
      query.put("pageToken", next);
    }
    throw http.unavailable(
        "lists more than " + ENTRIES_MAX + " entries or " + PAGES_MAX + " pages in " + path);
  }

  private Routing routing() {
    Routing known = routing;
    if (known == null) {
      JsonNode config =
          http.require(
              http.get(
                  "config",
                  warehouse == null ? Map.of() : Map.of("warehouse", warehouse),
                  Map.of()),
              "reading the configuration");
      String prefix = setting(config, "prefix", "").replace("|", "%7C");
      String separator = setting(config, "namespace-separator", "%1F");
      if (!PREFIX.matcher(prefix).matches() || !PREFIX.matcher(separator).matches()) {
        throw http.unavailable("returned an invalid prefix or namespace separator");
      }
      known =
          new Routing(
              prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + '/',
              URLDecoder.decode(separator, UTF_8));
      routing = known;
    }
    return known;
  }

  private static String setting(JsonNode config, String key, String otherwise) {
    return config
        .path("overrides")
        .path(key)
        .asText(config.path("defaults").path(key).asText(otherwise));
  }
}
