package dev.weir.operator.server;

import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.StringWriter;

/** The operator's Prometheus endpoint. */
@Path("/metrics")
public final class OperatorMetricsResource {

  /** Returns all metrics in the format that the scraper requests. */
  @GET
  public Response scrape(@HeaderParam(HttpHeaders.ACCEPT) String accept) throws IOException {
    String format = TextFormat.chooseContentType(accept);
    StringWriter text = new StringWriter();
    TextFormat.writeFormat(format, text, CollectorRegistry.defaultRegistry.metricFamilySamples());
    return Response.ok(text.toString()).type(format).build();
  }
}
