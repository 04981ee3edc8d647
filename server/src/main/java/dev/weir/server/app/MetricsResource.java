package dev.weir.server.app;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.error.WeirException;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Collections;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The Prometheus endpoint for all components of this process. Requires no token, as scrapers
 * expect; without an administrator's token, labels have {@link MetricAliases} in place of names.
 */
@Path("/metrics")
public final class MetricsResource {
  private static final String SCHEME = "Bearer ";

  // Resolved lazily, because only the metrics of a gateway have names.
  private final Instance<MetricAliases> aliases;
  private final Instance<Authenticator> authenticator;

  MetricsResource(Instance<MetricAliases> aliases, Instance<Authenticator> authenticator) {
    this.aliases = aliases;
    this.authenticator = authenticator;
  }

  /** Returns all metrics in the format that the scraper requests. */
  @GET
  @Operation(hidden = true)
  public Response scrape(
      @HeaderParam(HttpHeaders.ACCEPT) String accept,
      @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String authorization)
      throws IOException {
    List<MetricFamilySamples> families =
        Collections.list(CollectorRegistry.defaultRegistry.metricFamilySamples());
    if (families.stream().anyMatch(MetricAliases::hasNames) && !isAdministrator(authorization)) {
      families.replaceAll(aliases.get()::conceal);
    }
    String format = TextFormat.chooseContentType(accept);
    StringWriter text = new StringWriter();
    TextFormat.writeFormat(format, text, Collections.enumeration(families));
    return Response.ok(text.toString()).type(format).build();
  }

  /** A credential that cannot be verified counts as none, so that it never fails a scrape. */
  private boolean isAdministrator(@Nullable String authorization) {
    try {
      return authorization != null
          && authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
          && authenticator
              .get()
              .authenticate(authorization.substring(SCHEME.length()).strip())
              .admin();
    } catch (WeirException unverified) {
      return false;
    }
  }
}
