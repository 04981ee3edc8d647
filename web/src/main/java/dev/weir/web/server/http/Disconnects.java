package dev.weir.web.server.http;

import dev.weir.contracts.query.ClientDisconnect;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Detects HTTP clients that close the connection before they have the response. Stateless. */
public final class Disconnects {
  private Disconnects() {}

  /** Returns a stage that completes if the request's client disconnects. */
  public static CompletionStage<?> of(RoutingContext routing) {
    CompletableFuture<Boolean> disconnected = new CompletableFuture<>();
    routing.addEndHandler(
        end -> {
          if (end.failed()) {
            disconnected.complete(true);
          }
        });
    if (routing.response().closed()) {
      disconnected.complete(true);
    }
    return disconnected;
  }

  /** Does a request's work, and cancels the queries that it waits for if the client disconnects. */
  public static <T> T cancelling(RoutingContext routing, Supplier<T> work) {
    return ClientDisconnect.during(of(routing), work);
  }
}
