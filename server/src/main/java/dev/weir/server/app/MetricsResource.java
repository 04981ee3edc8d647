package dev.weir.server.app;

import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.StringWriter;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * The Prometheus endpoint for all components of this process. Requires no token, as scrapers
 * expect; it exposes only counts and durations, and no label contains a user-supplied name.
 */
@Path("/metrics")
public final class MetricsResource {

  /** Returns all metrics in the format that the scraper requests. */
  @GET
  @Operation(hidden = true)
  public Response scrape(@jakarta.ws.rs.HeaderParam(HttpHeaders.ACCEPT) String accept)
      throws IOException {
    String format = TextFormat.chooseContentType(accept);
    StringWriter text = new StringWriter();
    TextFormat.writeFormat(format, text, CollectorRegistry.defaultRegistry.metricFamilySamples());
    return Response.ok(text.toString()).type(format).build();
  }
}
