package dev.weir.operator.runtime;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/** Installs CRDs. */
public final class CrdInstaller {
  private static final int TIMEOUT_SECONDS = 60;

  private CrdInstaller() {}

  /** Applies the CRDs and waits until the API server serves them. */
  public static void install(
      KubernetesClient client, Collection<CustomResourceDefinition> definitions) {
    for (CustomResourceDefinition definition : definitions) {
      var unused = client.resource(definition).serverSideApply();
    }
    for (CustomResourceDefinition definition : definitions) {
      var unused =
          client
              .apiextensions()
              .v1()
              .customResourceDefinitions()
              .withName(definition.getMetadata().getName())
              .waitUntilCondition(CrdInstaller::isServed, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }

  /**
   * Returns whether a CRD is established. Its status has no conditions until a controller has
   * processed it.
   */
  private static boolean isServed(CustomResourceDefinition definition) {
    return definition != null
        && definition.getStatus() != null
        && definition.getStatus().getConditions() != null
        && definition.getStatus().getConditions().stream()
            .anyMatch(
                condition ->
                    condition.getType().equals("Established")
                        && condition.getStatus().equals("True"));
  }
}
