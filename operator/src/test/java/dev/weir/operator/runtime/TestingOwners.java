package dev.weir.operator.runtime;

import com.sun.net.httpserver.HttpExchange;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.MissingObject;
import dev.weir.contracts.owner.Ownership;
import java.io.IOException;

/**
 * The ownership records of a fake warehouse. It stores none, so the senior claimant is the owner.
 */
final class TestingOwners {
  static final String PATH = "/api/v1/owners";

  private TestingOwners() {}

  /** Returns whether a request reads or writes a record, or locates its object. */
  static boolean covers(String path) {
    return path.matches(PATH + "(/[A-Z_]+(/location)?)?");
  }

  static void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (!covers(path) || exchange.getRequestMethod().equals("PUT")) {
      exchange.sendResponseHeaders(covers(path) ? 204 : 404, -1);
      return;
    }
    byte[] body =
        JsonMappers.LENIENT.writeValueAsBytes(
            path.endsWith("/location")
                ? MissingObject.UNKNOWN
                : Ownership.none(
                    ManagedKind.valueOf(path.substring(PATH.length() + 1)),
                    exchange.getRequestURI().getQuery().substring("object=".length())));
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
  }
}
