package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.e2e.cluster.image.BaseImages;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the acceptance suite on real pods whose metadata DB is an external MariaDB server. */
@Tag("long")
class MariaDbAcceptanceE2E extends PodSuite {
  private static final String NAME = "mariadb";
  private static final String IMAGE = "weir.dev/e2e/mariadb:1";
  private static final String DATABASE =
      """
        database:
          external:
            url: jdbc:mysql://mariadb.mariadb.svc:3306/weir?sslMode=disable
            secretRef: { name: mariadb }
      """;

  @Override
  AcceptanceTarget start(Path temporary) throws IOException {
    super.start(temporary);
    deleteRetainedObjects();
    OperatedCluster operated = OperatedCluster.shared();
    KubernetesClient client = operated.client();
    operated
        .cluster()
        .load(
            new BaseImages(operated.binaries())
                .ofPackages(IMAGE, NAME, List.of("mariadb-server-core")));
    String password = UUID.randomUUID().toString();
    Installation.apply(
        client, "mariadb.yaml", NAME, Map.of("MARIADB_IMAGE", IMAGE, "OWNER_PASSWORD", password));
    Installation.secret(
        client, PodTarget.NAMESPACE, NAME, Map.of("username", "weir", "password", password));
    try {
      client.pods().inNamespace(NAME).withName(NAME).waitUntilReady(3, TimeUnit.MINUTES);
    } catch (RuntimeException late) {
      throw new AssertionError(PodDiagnostics.of(client, NAME), late);
    }
    return pods;
  }

  @Override
  Path resource(String name) throws IOException {
    Path file = super.resource(name);
    return name.equals("warehouse.yaml")
        ? Files.writeString(file, Files.readString(file).replaceFirst("---", DATABASE + "---"))
        : file;
  }

  @Test
  @Order(300)
  void shouldRunNoManagedDatabase() {
    assertThat(pods.pods("database")).isEmpty();
  }

  @AfterAll
  @Override
  void uninstall() throws IOException {
    super.uninstall();
    if (pods != null) {
      deleteRetainedObjects();
      Installation.deleteNamespace(OperatedCluster.shared().client(), NAME);
    }
  }

  /** {@link PodAcceptanceE2E} uses the same names, and may run before or after this test. */
  private void deleteRetainedObjects() {
    pods.kubectl()
        .and("delete", "pvc,secret")
        .and("-l", "app.kubernetes.io/instance=" + AcceptanceTarget.WAREHOUSE)
        .run("delete the retained volumes and Secrets");
    pods.kubectl()
        .and("delete", "secret", "--ignore-not-found", "oidc", NAME)
        .run("delete the suite's Secrets");
  }
}
