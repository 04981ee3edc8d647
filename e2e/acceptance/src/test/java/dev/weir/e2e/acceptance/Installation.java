package dev.weir.e2e.acceptance;

import dev.weir.contracts.error.WeirException;
import dev.weir.dist.WeirRelease;
import dev.weir.e2e.cluster.TestCluster;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Installs the Helm chart and applies resources as a platform engineer would. */
final class Installation {
  static final String NAMESPACE = WeirRelease.NAMESPACE;

  private static final Path CLONE = Path.of(System.getProperty("weir.root"));

  private Installation() {}

  /** Installs the CRDs and the operator, and waits until the operator is ready. */
  static void install(
      TestCluster cluster, ClusterBinaries binaries, KubernetesClient client, URI npmRegistry) {
    try {
      new WeirRelease(CLONE, binaries)
          .install(cluster.kubeconfig(), List.of("npmRegistry=" + npmRegistry));
    } catch (WeirException late) {
      throw new AssertionError(PodDiagnostics.of(client, NAMESPACE), late);
    }
  }

  /** Creates a namespace with restrictive pod security settings. */
  static void namespace(KubernetesClient client, String name) {
    var unused =
        client
            .resource(
                new NamespaceBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                    .endMetadata()
                    .build())
            .serverSideApply();
  }

  /** Creates the namespace and applies all resources from a file of this package to it. */
  static void apply(KubernetesClient client, String file, String namespace) {
    namespace(client, namespace);
    try (InputStream content = Installation.class.getResourceAsStream(file)) {
      for (HasMetadata object : client.load(Objects.requireNonNull(content, file)).items()) {
        object.getMetadata().setNamespace(namespace);
        client.resource(object).serverSideApply();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
