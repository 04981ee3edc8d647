package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.config.TracingConfig;
import dev.weir.crds.warehouse.Tracing;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Translates {@code spec.tracing} to the settings of a pod. Has no side effects. */
public final class TracingPodSettings {
  private TracingPodSettings() {}

  static ComponentPodBuilder addTo(ComponentPodBuilder pod, WarehouseSpec spec) {
    Tracing tracing = spec.tracing();
    if (tracing == null) {
      return pod;
    }
    pod.environment(TracingConfig.ENDPOINT, tracing.endpoint())
        .environment(TracingConfig.SAMPLING_RATIO, Objects.toString(tracing.samplingRatio(), null));
    return tracing.secretRef() == null
        ? pod
        : pod.environment(TracingConfig.CREDENTIALS, TracingConfig.CREDENTIALS_FOLDER)
            .secretVolume(
                "tracing", TracingConfig.CREDENTIALS_FOLDER, tracing.secretRef().name(), Map.of());
  }

  /** Returns the problem with an endpoint that matches the schema, but that a pod would reject. */
  public static Optional<String> findProblem(WarehouseSpec spec) {
    return Optional.ofNullable(spec.tracing())
        .filter(tracing -> TracingConfig.parseEndpoint(tracing.endpoint()) == null)
        .map(
            _ -> "spec.tracing.endpoint: not a URL; for example: http://collector.monitoring:4318");
  }

  static Optional<RequiredSecret> findSecret(WarehouseSpec spec) {
    return Optional.ofNullable(spec.tracing())
        .map(Tracing::secretRef)
        .map(secret -> new RequiredSecret("spec.tracing.secretRef", secret.name(), List.of()));
  }
}
