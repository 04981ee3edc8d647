package dev.weir.engine.trino.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.rest.Endpoint;
import org.apache.iceberg.rest.RESTUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of Trino's coordinator: the decisions of the OPA plug-in and a read-only
 * Iceberg REST catalog. Each request contains the encrypted grant of its query, so the endpoint has
 * no state and any gateway can serve it. Thread-safe; calls block.
 */
public final class TrinoEndpoint {
  /** The maximum size of a request body. It fits the largest grant and thousands of columns. */
  public static final int BODY_BYTES_MAX = 4 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(TrinoEndpoint.class);
  private static final String BEARER = "Bearer ";
  private static final String CONFIG_PATH = TrinoProperties.CATALOG_PATH + "/v1/config";
  private static final Pattern OBJECT_PATH =
      Pattern.compile(TrinoProperties.CATALOG_PATH + "/v1/namespaces/([^/]+)(?:/tables/([^/]+))?");

  private final GrantCipher<QueryGrant> queries;
  private final GrantCipher<CatalogGrant> catalogs;
  private final IcebergMetadataCache metadata;

  /**
   * An HTTP response.
   *
   * @param json the body; empty if there is none
   */
  public record Response(int status, String json) {}

  TrinoEndpoint(
      GrantCipher<QueryGrant> queries,
      GrantCipher<CatalogGrant> catalogs,
      IcebergMetadataCache metadata) {
    this.queries = queries;
    this.catalogs = catalogs;
    this.metadata = metadata;
  }

  /**
   * Handles a request. Never throws: failures are returned as error responses.
   *
   * @param path the whole path, still percent-encoded
   * @param authorization the {@code Authorization} header
   */
  public Response handle(String method, String path, @Nullable String authorization, byte[] body) {
    try {
      return switch (method) {
        case "POST" -> decide(path, body);
        case "GET", "HEAD" -> readCatalog(path, authorization == null ? "" : authorization);
        default -> readOnly();
      };
    } catch (IOException e) {
      return error(400, "BadRequestException", "The request body is not JSON");
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("path", path).setCause(e).log("cannot serve a request of Trino");
      return error(503, "ServiceUnavailableException", "The gateway failed; see its log");
    }
  }

  private Response decide(String path, byte[] body) throws IOException {
    if (path.startsWith(TrinoProperties.CATALOG_PATH)) {
      return readOnly();
    }
    JsonNode input = JsonMappers.STRICT.readTree(body).path("input");
    JsonNode action = input.path("action");
    Optional<OpaDecisions> decisions =
        queries
            .decrypt(input.path("context").path("identity").path("user").asText())
            .map(OpaDecisions::new);
    if (decisions.isEmpty()) {
      // Trino reads an empty list of filters or masks as unrestricted, and skips the mask of a
      // column that is denied. These requests must fail, because the next request of the same query
      // may reach a gateway that accepts the grant.
      boolean deniable =
          path.equals(TrinoProperties.ALLOW_PATH)
              && !action.path("operation").asText().equals(OpaDecisions.SELECT);
      return deniable ? result(BooleanNode.FALSE) : invalidGrant();
    }
    return switch (path) {
      case TrinoProperties.ALLOW_PATH ->
          result(BooleanNode.valueOf(decisions.get().allows(action)));
      case TrinoProperties.ROW_FILTERS_PATH -> result(decisions.get().rowFilters(action));
      case TrinoProperties.COLUMN_MASKS_PATH -> result(decisions.get().columnMasks(action));
      default -> noRoute();
    };
  }

  private Response readCatalog(String path, String authorization) {
    if (path.equals(CONFIG_PATH)) {
      return config();
    }
    Matcher object = OBJECT_PATH.matcher(path);
    if (!object.matches()) {
      return noRoute();
    }
    Optional<CatalogGrant> grant =
        authorization.startsWith(BEARER)
            ? catalogs.decrypt(authorization.substring(BEARER.length()))
            : Optional.empty();
    if (grant.isEmpty()) {
      return invalidGrant();
    }
    String schema = String.join(".", RESTUtil.decodeNamespace(object.group(1), "%1F").levels());
    if (object.group(2) == null) {
      return grant.get().tables().stream().anyMatch(table -> table.name().schema().equals(schema))
          ? new Response(204, "")
          : error(404, "NoSuchNamespaceException", "The query did not resolve this namespace");
    }
    TrinoName name = new TrinoName(schema, RESTUtil.decodeString(object.group(2)));
    return grant.get().tables().stream()
        .filter(table -> table.name().equals(name))
        .findAny()
        .map(table -> new Response(200, PinnedMetadata.load(table, metadata).toString()))
        .orElseGet(
            () -> error(404, "NoSuchTableException", "The query did not resolve this table"));
  }

  private static Response config() {
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    config.putObject("defaults");
    config.putObject("overrides");
    config
        .putArray("endpoints")
        .add(Endpoint.V1_LOAD_TABLE.toString())
        .add(Endpoint.V1_NAMESPACE_EXISTS.toString());
    return new Response(200, config.toString());
  }

  private static Response result(JsonNode result) {
    return new Response(
        200, JsonNodeFactory.instance.objectNode().set("result", result).toString());
  }

  private static Response invalidGrant() {
    return error(403, "ForbiddenException", "The query's credentials are invalid or have expired");
  }

  private static Response readOnly() {
    return error(403, "ForbiddenException", "Trino cannot modify the catalog");
  }

  private static Response noRoute() {
    return error(404, "NotFoundException", "The gateway does not serve this path to Trino");
  }

  /** Returns an error in the format of the Iceberg REST specification. */
  private static Response error(int status, String type, String message) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.putObject("error").put("code", status).put("type", type).put("message", message);
    return new Response(status, body.toString());
  }
}
