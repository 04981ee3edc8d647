package dev.weir.server.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.WeirResource;
import dev.weir.crds.warehouse.OptionalComponent;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.meta.MetaNode;
import dev.weir.storage.folder.FolderObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandaloneSettingsIT {
  @TempDir Path folder;
  private FolderObjectStore objects;
  private MetaNode node;
  private MetaServiceBlockingStub meta;
  private ResourceStore store;
  private ProcessResources process;

  @BeforeEach
  void start() throws IOException {
    objects = FolderObjectStore.open(folder.resolve("objects"));
    node =
        MetaNode.start(
            MetaConfig.single(folder.resolve("meta"), MetaConfig.Bootstrap.standard(null)),
            objects);
    meta = MetaServiceGrpc.newBlockingStub(node.inProcessChannel());
    store = new ResourceStore(folder.resolve("resources"));
    process =
        new ProcessResources(
            store,
            meta,
            "test",
            "http://127.0.0.1",
            "grpc://127.0.0.1",
            null,
            Set.of(OptionalComponent.CACHE));
  }

  @AfterEach
  void stop() {
    node.close();
    objects.close();
  }

  private WeirResource<?, ?> put(String kind, String namespace, String name, String spec) {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {namespace: %s, name: %s}\nspec: {%s}"
            .formatted(kind, namespace, name, spec);
    ObjectNode document =
        ResourceWriter.toTree(ResourceParser.parse("test.yaml", yaml).getFirst().resource());
    store.put(document, null);
    return StandaloneReconciler.typed(
        store.find(new ResourceKey(kind, namespace, name)).orElseThrow());
  }

  @Test
  void shouldApplyRestoredTeamsAndGrantsBeforeReconciliation() {
    put("Warehouse", "a", "lake", "teams: [{namespace: red, role: red}]");
    put("ComputeCluster", "a", "vip", "warehouseRef: {name: lake}, grants: [{role: red}]");

    process.applyStored();

    assertThat(settings().getTeams(0).getNamespace()).isEqualTo("red");
    assertThat(settings().getClusters(0).getGrants().getRolesMap()).containsOnlyKeys("red");
  }

  @Test
  void shouldRemoveRestoredClustersThatHaveNoResource() {
    WarehouseSettings.Builder restored = WarehouseSettings.newBuilder();
    restored.addClustersBuilder().setName("vip").setQueueMax(1).setConcurrentQueriesMax(1);
    assertThat(meta.putWarehouseSettings(restored.build()).getChanged()).isTrue();

    process.applyStored();

    assertThat(settings().getClustersList()).isEmpty();
  }

  @Test
  void shouldReportADisabledCache() {
    ProcessResources uncached =
        new ProcessResources(
            store, meta, "test", "http://127.0.0.1", "grpc://127.0.0.1", null, Set.of());

    assertThat(
            uncached
                .apply(put("Warehouse", "default", "lake", "profile: Development"), Instant.now())
                .conditions())
        .anyMatch(ready -> ready.type().equals("Ready") && ready.reason().equals("CacheDisabled"));
  }

  private WeirResource<?, ?> cluster(String namespace, String name, int rowsMax) {
    return put(
        "ComputeCluster",
        namespace,
        name,
        "warehouseRef: {name: lake}, limits: {resultRowsMax: " + rowsMax + "}");
  }

  private String apply(WeirResource<?, ?> resource) {
    return process.apply(resource, Instant.now()).conditions().getFirst().message();
  }

  private WarehouseSettings settings() {
    return meta.getWarehouseSettings(GetWarehouseSettingsRequest.getDefaultInstance());
  }

  @Test
  void shouldStoreTheSettingsAndReportTheResourcesThatHaveNoEffect() {
    WeirResource<?, ?> warehouse = put("Warehouse", "a", "lake", "auth: {sessionLifetime: 1m}");
    WeirResource<?, ?> second = put("Warehouse", "b", "lake", "auth: {sessionLifetime: 2m}");
    WeirResource<?, ?> cluster = cluster("a", "small", 1);
    WeirResource<?, ?> namesake = cluster("b", "small", 2);

    assertThat(apply(warehouse)).contains("auth.sessionLifetime apply");
    assertThat(apply(second)).contains("no effect");
    assertThat(apply(cluster)).contains("only limits and grants apply");
    assertThat(apply(namesake)).contains("no effect");
    assertThat(settings().getSessionLifetimeMillis()).isEqualTo(60_000);
    assertThat(settings().getClustersList())
        .extracting(ClusterDefinition::getResultRowsMax)
        .containsExactly(1L);
  }

  @Test
  void shouldRequireTheCoordinatorOfATrinoCluster() {
    String trino = "warehouseRef: {name: lake}, engine: Trino";
    String url = "http://127.0.0.1:8080";

    assertThat(apply(put("ComputeCluster", "b", "lost", trino)))
        .contains("spec.trino.url is required");
    assertThat(apply(put("ComputeCluster", "a", "big", trino + ", trino: {url: '" + url + "'}")))
        .contains("the Trino at " + url);
    assertThat(settings().getClustersList())
        .extracting(cluster -> cluster.getTrino().getUrl())
        .containsExactly(url, "");
  }

  @Test
  void shouldRefuseToHibernate() {
    WeirResource<?, ?> warehouse = put("Warehouse", "a", "lake", "hibernate: true");

    assertThat(process.apply(warehouse, Instant.now()).conditions())
        .filteredOn(condition -> condition.type().equals("Stalled"))
        .singleElement()
        .satisfies(stalled -> assertThat(stalled.message()).contains("weir down"));
  }

  @Test
  void shouldKeepTheOldestClusterAsTheDefaultAndNotRestoreADeletedOne() {
    WeirResource<?, ?> first = cluster("a", "main", 1);
    WeirResource<?, ?> second = cluster("a", "ad-hoc", 2);
    apply(second);
    assertThat(settings().getDefaultCluster()).isEqualTo("main");

    // When another resource is reconciled while the deleted one is still in the store
    process.delete(first);
    apply(second);

    // Then
    assertThat(settings().getClustersList())
        .extracting(ClusterDefinition::getName)
        .containsExactly("ad-hoc");
  }
}
