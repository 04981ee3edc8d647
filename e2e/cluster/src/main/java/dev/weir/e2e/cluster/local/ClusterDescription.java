package dev.weir.e2e.cluster.local;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.json.JsonMappers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The nodes and port of a cluster, saved to a file. The file is written before anything else is
 * created, so that the cluster can be torn down even after a crash during startup.
 *
 * @param nodes the node names; empty for a control-plane-only cluster
 * @param port the API server's port on loopback
 */
record ClusterDescription(List<String> nodes, int port) {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  static ClusterDescription read(Path file) {
    return UncheckedIo.call(() -> JSON.readValue(file.toFile(), ClusterDescription.class));
  }

  void write(Path file) {
    UncheckedIo.run(() -> Files.write(file, JSON.writeValueAsBytes(this)));
  }
}
