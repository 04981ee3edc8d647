package dev.weir.web.server.http;

import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.contracts.caller.Caller;
import dev.weir.web.api.dashboard.DashboardPdfRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import org.jspecify.annotations.Nullable;

/** Authorizes the {@code asOf} of the requests that a guest can send. Stateless. */
public final class HistoryCallers {
  private HistoryCallers() {}

  public static Caller of(ContainerRequestContext request, @Nullable ChartDataRequest body) {
    return at(request, body == null ? null : body.asOf());
  }

  public static Caller of(ContainerRequestContext request, @Nullable DashboardPdfRequest body) {
    return at(request, body == null ? null : body.asOf());
  }

  private static Caller at(ContainerRequestContext request, @Nullable String asOf) {
    Caller caller = Callers.of(request);
    if (asOf != null && !asOf.isBlank()) {
      caller.requireHistory();
    }
    return caller;
  }
}
