package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.runtime.Eventually;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.s3.S3ObjectStore;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.AccessDeniedException;

/** The acceptance step for credential vending, with the STS of the pods' MinIO. */
final class VendedAccess {
  private static final String TABLES = "/iceberg/v1/namespaces/default/tables/";

  private VendedAccess() {}

  static void verify(AcceptanceSuite suite, PodTarget pods) throws Exception {
    suite.admin.sql("CREATE TABLE vended (id INT)");
    suite.admin.sql("CREATE TABLE unvended (id INT)");
    try (AcceptanceRestClient catalog =
        AcceptanceRestClient.at(suite.target.catalog(), suite.adminToken)) {
      String endpoints =
          catalog.call("GET", "/iceberg/v1/config", null).path("endpoints").toString();
      assertThat(endpoints).contains("/credentials");
      readOneTable(pods, catalog);
      Eventually.holds(
          () ->
              assertThat(suite.admin.call("GET", "/api/v1/audit", null).toString())
                  .contains("Table default.vended (read and write)"));
    }
  }

  private static void readOneTable(PodTarget pods, AcceptanceRestClient catalog) throws Exception {
    String own = metadataLocation(catalog, "vended");
    String other = metadataLocation(catalog, "unvended");
    JsonNode config =
        catalog
            .call("GET", TABLES + "vended/credentials", null)
            .at("/storage-credentials/0/config");
    var key =
        new StoreCredentials.AccessKey(
            config.required("s3.access-key-id").asText(),
            config.required("s3.secret-access-key").asText(),
            config.required("s3.session-token").asText());
    try (LocalPortForward forward =
            OperatedCluster.shared()
                .client()
                .pods()
                .resource(pods.pods(WarehouseNames.STORAGE).getFirst())
                .portForward(WarehouseNames.STORAGE_PORT, InetAddress.getLoopbackAddress(), 0);
        ObjectStore store =
            S3ObjectStore.connect(
                StorageConfig.S3.of(
                    "http://127.0.0.1:" + forward.getLocalPort(),
                    config.required("s3.region").asText(),
                    URI.create(own).getHost(),
                    "",
                    true,
                    "env:UNUSED"),
                () -> key)) {
      assertThat(store.readRange(store.keyOf(own), 0, 1)).hasSize(1);
      assertThatThrownBy(() -> store.readRange(store.keyOf(other), 0, 1))
          .isInstanceOf(AccessDeniedException.class);
    }
  }

  private static String metadataLocation(AcceptanceRestClient catalog, String table)
      throws Exception {
    return catalog.call("GET", TABLES + table, null).required("metadata-location").asText();
  }
}
