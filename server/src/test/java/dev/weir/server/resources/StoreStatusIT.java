package dev.weir.server.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.failsafe.Failsafe;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.crds.warehouse.OptionalComponent;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.server.component.MetaComponent;
import dev.weir.storage.s3.S3ObjectStore;
import dev.weir.storage.s3.TestingS3Deviations;
import dev.weir.storage.s3.TestingS3Deviations.Deviation;
import dev.weir.storage.s3.TestingS3Server;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the background probe of the object store reaches a standalone Warehouse's status. */
class StoreStatusIT {
  private static final String WAREHOUSE =
      "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: lake}\nspec: {}";

  @Test
  void shouldNameWhatTheStoreLacksUntilItIsUpgraded(@TempDir Path folder) throws Exception {
    try (TestingS3Server server = TestingS3Server.start();
        TestingS3Deviations proxy = new TestingS3Deviations(server, Deviation.IGNORES_CONDITIONS);
        S3ObjectStore objects =
            S3ObjectStore.open(proxy.createBucket("lake"), TestingS3Server.ENVIRONMENT);
        MetaComponent meta =
            new MetaComponent(
                MetaConfig.single(folder.resolve("meta"), MetaConfig.Bootstrap.standard(null)),
                objects,
                folder)) {
      ResourceStore store = new ResourceStore(folder.resolve("resources"));
      store.put(
          ResourceWriter.toTree(ResourceParser.parse("test.yaml", WAREHOUSE).getFirst().resource()),
          null);
      Warehouse warehouse = (Warehouse) StandaloneReconciler.typed(store.list().getFirst());
      ProcessResources process =
          new ProcessResources(
              store,
              meta.service(),
              "test",
              "http://127.0.0.1",
              "grpc://127.0.0.1",
              null,
              Set.of(OptionalComponent.CACHE));
      Failsafe.with(
              RetryPolicy.builder().withDelay(Duration.ofMillis(100)).withMaxAttempts(600).build())
          .run(() -> assertThat(objects.capabilities()).isNotEmpty());

      WarehouseStatus limited = (WarehouseStatus) process.apply(warehouse, Instant.now());
      warehouse.setStatus(limited);
      assertThat(limited.storeCapabilities())
          .extracting(StoreCapabilityStatus::supported)
          .containsExactly(false, true);
      assertThat(limited.conditions().getFirst().reason()).isEqualTo("StoreLimited");
      assertThat(limited.conditions().getFirst().message()).contains("PostgreSQL Streams");
      assertThat(process.isStale(warehouse)).isFalse();

      proxy.set();
      objects.probe();
      assertThat(process.isStale(warehouse)).isTrue();
      assertThat(process.apply(warehouse, Instant.now()).conditions().getFirst().reason())
          .isEqualTo("AsSpecified");
    }
  }
}
