package dev.weir.meta.rest;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ClusterAccess;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.exceptions.ForbiddenException;

/** Applies the grants of ComputeClusters to the table property behind {@code stream_cluster}. */
final class StreamClusterCheck {
  private StreamClusterCheck() {}

  static void authorize(RestCall call, Map<String, String> properties) {
    String cluster = StreamOptions.cluster(properties).orElse("");
    if (cluster.isEmpty()) {
      return;
    }
    Versioned<byte[]> stored =
        call.context().log().read(view -> view.find(StateKeys.warehouseSettings()));
    if (stored == null) {
      return;
    }
    WarehouseSettings settings = RecordParser.parse(stored.value(), WarehouseSettings.parser());
    Caller caller = Caller.of(call.authorizer().subject().principal());
    try {
      new ClusterAccess(() -> settings, (tenant, id) -> Optional.of(caller))
          .requireAssignable(caller, cluster);
    } catch (WeirException denied) {
      throw new ForbiddenException(denied, "%s. %s", denied.getMessage(), denied.hint());
    }
  }
}
