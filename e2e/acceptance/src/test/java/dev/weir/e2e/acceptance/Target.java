package dev.weir.e2e.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.e2e.cluster.process.Command;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/**
 * An installation of Weir that the acceptance suite runs against, through public interfaces only.
 */
interface Target extends AutoCloseable {
  /** The name of the Warehouse in {@code suite/warehouse.yaml}. */
  String WAREHOUSE = "shop";

  /** Applies the resources of a file and waits until they are ready. */
  void apply(Path file) throws Exception;

  /** A resource with its status, as JSON. */
  JsonNode get(String kind, String name) throws IOException;

  /** The CLI, as the administrator: {@code weir} or {@code kubectl weir}. */
  Command cli();

  /** The base URL of REST and the web app. */
  URI web();

  /** The base URL of the server with Iceberg REST. */
  URI catalog();

  /** The loopback port of Flight SQL. */
  int flightPort();

  /** Restarts the gateway and the metadata DB, and waits until Weir is ready. */
  void restart() throws Exception;

  /** Logs and events that help to explain a failure. */
  String diagnostics() throws IOException;

  @Override
  void close();
}
