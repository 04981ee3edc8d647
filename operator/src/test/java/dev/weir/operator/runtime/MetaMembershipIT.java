package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.warehouse.MetaRecoveryStatus;
import dev.weir.crds.warehouse.MetaRecoveryStatus.Phase;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests meta group membership with real members and pods that are only marked as ready. */
class MetaMembershipIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String NAME = "local";

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();

  @TempDir Path folder;
  private String namespace;
  private TestingMetaGroup catalog;
  private TestingKubelet kubelet;
  private RunningOperator operator;

  @BeforeEach
  void start() throws Exception {
    namespace = controlPlane.namespace("members");
    catalog = new TestingMetaGroup(client, namespace, NAME, folder);
    kubelet = new TestingKubelet(client, namespace);
    operator = new RunningOperator(controlPlane, namespace, catalog.addresses());
    TestingResources.createWarehouse(client, "development", namespace);
  }

  @AfterEach
  void stop() throws Exception {
    operator.close();
    kubelet.close();
    catalog.close();
  }

  private Warehouse warehouse() {
    return client.resources(Warehouse.class).inNamespace(namespace).withName(NAME).get();
  }

  private void awaitReadyWith(int members) throws Exception {
    Eventually.holds(
        () -> {
          Warehouse warehouse = warehouse();
          assertThat(warehouse.getStatus()).isNotNull();
          Condition ready =
              warehouse.getStatus().conditions().stream()
                  .filter(condition -> condition.type().equals("Ready"))
                  .findFirst()
                  .orElseThrow();
          assertThat(ready.status()).as(ready.message()).isEqualTo("True");
          assertThat(ready.observedGeneration()).isEqualTo(warehouse.getMetadata().getGeneration());
          assertThat(catalog.running()).isEqualTo(members);
          assertThat(catalog.peers(0)).hasSize(members);
          assertThat(catalog.isBootstrapped()).isTrue();
        });
  }

  private Condition condition(String type) {
    return warehouse().getStatus().conditions().stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .orElseThrow();
  }

  private void scale(int members) {
    client
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .withName(NAME)
        .patch(MERGE, "{\"spec\":{\"meta\":{\"replicas\":" + members + "}}}");
  }

  private <T> T call(Function<MetaServiceGrpc.MetaServiceBlockingStub, T> call) {
    WarehouseNames names = new WarehouseNames(namespace, NAME);
    HostPort first = catalog.addresses().metaServices().getFirst();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(
                first.host(),
                first.port(),
                ComponentTls.channelCredentials(
                    TestingTls.of(client, names, WarehouseNames.OPERATOR)))
            .overrideAuthority(names.metaName())
            .build();
    try {
      return call.apply(
          MetaServiceGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS));
    } finally {
      channel.shutdownNow();
    }
  }

  private void write(String principal) {
    var unused =
        call(
            meta ->
                meta.putPrincipal(
                    PutPrincipalRequest.newBuilder()
                        .setPrincipal(
                            Principal.newBuilder().setTenant("default").setName(principal))
                        .setOnlyNew(true)
                        .build()));
  }

  private List<String> written() {
    return call(
        meta ->
            meta
                .listPrincipals(ListPrincipalsRequest.newBuilder().setTenant("default").build())
                .getPrincipalsList()
                .stream()
                .map(Principal::getName)
                .toList());
  }

  private Map<String, String> groupFiles() {
    return client
        .configMaps()
        .inNamespace(namespace)
        .withName(NAME + "-meta-group")
        .get()
        .getData();
  }

  @Test
  void shouldStoreClustersLimitsAndTeamsInMeta() throws Exception {
    awaitReadyWith(1);
    var cluster = client.resources(ComputeCluster.class).inNamespace(namespace).withName("default");

    TestingResources.createCluster(client, "replicas", namespace);
    Eventually.holds(
        () ->
            assertThat(catalog.settings().getClustersList())
                .extracting(ClusterDefinition::getConcurrentQueriesMax)
                .containsExactly(3));

    cluster.patch(MERGE, "{\"spec\":{\"suspend\":true,\"limits\":{\"resultRowsMax\":5}}}");
    Eventually.holds(
        () -> assertThat(catalog.settings().getClusters(0).getResultRowsMax()).isEqualTo(5));

    cluster.delete();
    Eventually.holds(() -> assertThat(catalog.settings().getClustersList()).isEmpty());
    assertThat(catalog.settings().getSessionLifetimeMillis()).isEqualTo(12 * 3_600_000L);

    assertTeamsApplyWhileBlocked();
  }

  private void assertTeamsApplyWhileBlocked() throws Exception {
    TestingWarehouse lake = new TestingWarehouse(client, namespace);
    var before = catalog.settings();
    lake.patchSpec("{'teams':[{'namespace':'red','role':'r'},{'namespace':'blue','role':'r'}]}");
    Eventually.holds(() -> assertThat(catalog.settings().getTeamsList()).hasSize(2));

    lake.patchSpec("{'teams':[{'namespace':'red','role':'r'}],'calendar':{'timeZone':'No/Where'}}");
    lake.awaitReason("InvalidSpec");
    Eventually.holds(() -> assertThat(catalog.settings().getTeamsList()).hasSize(1));

    lake.patchSpec(
        "{'teams':null,'calendar':null,'auth':{'adminTokenSecretRef':{'name':'absent','key':'k'}}}");
    lake.awaitReason("SecretNotFound");
    Eventually.holds(() -> assertThat(catalog.settings()).isEqualTo(before));

    lake.patch(Warehouse.class, NAME, "{'metadata':{'annotations':{'weir.dev/paused':'true'}}}");
    lake.patchSpec("{'teams':[{'namespace':'red','role':'r'}]}");
    lake.awaitReason("Paused");
    Eventually.holds(() -> assertThat(catalog.settings().getTeamsList()).hasSize(1));
    lake.patchSpec("{'teams':null}");
    Eventually.holds(() -> assertThat(catalog.settings()).isEqualTo(before));
  }

  @Test
  void shouldGrowAndShrinkWithTheReplicas() throws Exception {
    followReplicas(3, 1);
  }

  @Test
  @Tag("long")
  void shouldGrowToFiveMembersAndShrinkToThree() throws Exception {
    followReplicas(3, 5, 3);
  }

  private void followReplicas(int... sizes) throws Exception {
    // Given
    awaitReadyWith(1);
    assertThat(warehouse().getStatus().metaFounded()).isTrue();
    assertThat(groupFiles().getOrDefault("found", "")).isEmpty();
    List<String> written = new ArrayList<>();

    // When
    for (int members : sizes) {
      String principal = "before-" + written.size();
      write(principal);
      written.add(principal);
      scale(members);
      awaitReadyWith(members);

      // Then
      Eventually.holds(() -> assertThat(written()).containsAll(written));
    }
    int last = sizes[sizes.length - 1];
    Eventually.holds(
        () -> assertThat(disks()).isEqualTo(IntStream.range(0, last).boxed().toList()));
    assertThat(warehouse().getStatus().parts())
        .anySatisfy(
            part -> {
              assertThat(part.name()).isEqualTo("meta");
              assertThat(part.readyReplicas()).isEqualTo(last);
            });
  }

  @Test
  @Tag("long")
  void shouldLoseNoDataWhenMetaIsScaledDownExternally() throws Exception {
    // Given
    awaitReadyWith(1);
    scale(3);
    awaitReadyWith(3);
    write("kept");
    List<String> members = catalog.peers(0);

    // When the operator is paused and cannot revert the change
    pause("\"true\"");
    Eventually.holds(() -> assertThat(condition("Reconciling").reason()).isEqualTo("Paused"));
    client.apps().statefulSets().inNamespace(namespace).withName(NAME + "-meta").scale(0);
    Eventually.holds(() -> assertThat(catalog.running()).isZero());
    pause("null");

    // Then
    awaitReadyWith(3);
    assertThat(catalog.peers(0)).containsExactlyInAnyOrderElementsOf(members);
    Eventually.holds(() -> assertThat(written()).contains("kept"));
  }

  private void pause(String value) {
    client
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .withName(NAME)
        .patch(MERGE, "{\"metadata\":{\"annotations\":{\"weir.dev/paused\":" + value + "}}}");
  }

  /** Returns the ordinals of the pods that have a claim. */
  private List<Integer> disks() {
    WarehouseNames names = new WarehouseNames(namespace, NAME);
    return IntStream.range(0, 5)
        .filter(
            ordinal ->
                client
                        .persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withName(names.metaDisk(ordinal))
                        .get()
                    != null)
        .boxed()
        .toList();
  }

  private void awaitReadyMembers(int ready) throws Exception {
    Eventually.holds(
        () ->
            assertThat(
                    client
                        .apps()
                        .statefulSets()
                        .inNamespace(namespace)
                        .withName(NAME + "-meta")
                        .get()
                        .getStatus()
                        .getReadyReplicas())
                .isEqualTo(ready));
  }

  @Test
  @Tag("long")
  void shouldReadmitAMemberThatLostItsVolumeAndNeverBootstrapASecondGroup() throws Exception {
    // Given
    awaitReadyWith(1);
    scale(3);
    awaitReadyWith(3);
    write("kept");
    Set<String> before = new HashSet<>(catalog.peers(1));

    // When the member that bootstrapped the group loses both its pod and its volume
    kubelet.failPods(NAME + "-meta-0");
    catalog.loseDisk(0);
    awaitReadyMembers(2);
    kubelet.recoverPods(NAME + "-meta-0");

    // Then
    Eventually.holds(
        () -> {
          assertThat(catalog.running()).isEqualTo(3);
          Set<String> now = new HashSet<>(catalog.peers(1));
          assertThat(now).hasSize(3).isNotEqualTo(before);
          assertThat(new HashSet<>(catalog.peers(0))).isEqualTo(now);
        });
    Eventually.holds(() -> assertThat(written()).contains("kept"));
    assertThat(
            call(meta -> meta.getStatus(GetStatusRequest.getDefaultInstance())).getPeerIdsCount())
        .isEqualTo(3);
  }

  @Test
  @Tag("long")
  void shouldRecoverFromOneMemberAndNeverReviveTheOldGroup() throws Exception {
    // Given a request that was refused while the group had a leader
    awaitReadyWith(1);
    scale(3);
    awaitReadyWith(3);
    write("kept");
    List<String> before = catalog.peers(0);
    requestRecovery("early", 1);
    awaitRecovery(Phase.REFUSED);
    assertThat(warehouse().getStatus().metaRecovery().message()).contains("has a leader");

    // When the majority is lost
    catalog.suspend(2);
    write("last");
    catalog.suspend(0);
    kubelet.failPods(NAME + "-meta-0");

    // Then the status points to the procedure, and the refused request stays refused
    Eventually.holds(
        () -> {
          restartOperator();
          assertThat(condition("Ready").message()).contains("spec.meta.recovery", "may be lost");
        });
    assertThat(warehouse().getStatus().metaRecovery().phase()).isEqualTo(Phase.REFUSED);

    // When the operator restarts during the recovery, and the others return with their volumes
    requestRecovery("outage", 1);
    awaitRecovery(Phase.REBUILDING);
    restartOperator();
    Eventually.holds(() -> assertThat(catalog.peers(1)).hasSize(1));
    catalog.resume(0);
    catalog.resume(2);
    kubelet.recoverPods(NAME + "-meta-0");

    // Then
    awaitRecovery(Phase.COMPLETED);
    awaitReadyWith(3);
    assertThat(catalog.peers(0)).doesNotContainAnyElementsOf(before);
    Eventually.holds(() -> assertThat(written()).contains("kept", "last"));
    write("after");
    Eventually.holds(() -> assertThat(groupFiles()).doesNotContainKey("recovery"));
  }

  private void restartOperator() throws Exception {
    operator.close();
    operator = new RunningOperator(controlPlane, namespace, catalog.addresses());
    Eventually.holds(() -> assertThat(operator.succeeded("Warehouse")).isPositive());
  }

  private void requestRecovery(String id, int member) {
    client
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .withName(NAME)
        .patch(
            MERGE,
            "{\"spec\":{\"meta\":{\"recovery\":{\"id\":\"%s\",\"member\":%d}}}}"
                .formatted(id, member));
  }

  private void awaitRecovery(Phase phase) throws Exception {
    Eventually.holds(
        () ->
            assertThat(warehouse().getStatus().metaRecovery())
                .isNotNull()
                .returns(phase, MetaRecoveryStatus::phase));
  }

  @Test
  @Tag("long")
  void shouldBeDegradedWhileAPodIsMissing() throws Exception {
    // Given
    awaitReadyWith(1);
    scale(3);
    awaitReadyWith(3);

    // When
    kubelet.failPods(NAME + "-meta-2");

    // Then
    Eventually.holds(
        () -> {
          assertThat(condition("Degraded").status()).isEqualTo("True");
          assertThat(condition("Ready").reason()).isEqualTo("ReplicasMissing");
          assertThat(condition("Ready").message()).contains("meta 2 of 3 ready");
        });

    // When
    kubelet.recoverPods(NAME + "-meta-2");

    // Then
    awaitReadyWith(3);
    assertThat(condition("Degraded").status()).isEqualTo("False");
  }

  @Test
  void shouldWriteNothingInSteadyState() throws Exception {
    // Given
    awaitReadyWith(1);
    Map<String, String> versions = versions();

    // When a new operator reconciles everything
    restartOperator();

    // Then
    assertThat(versions()).isEqualTo(versions);
    assertThat(operator.writes()).isZero();
  }

  private Map<String, String> versions() {
    Map<String, String> versions = new TreeMap<>();
    client
        .apps()
        .statefulSets()
        .inNamespace(namespace)
        .list()
        .getItems()
        .forEach(
            set ->
                versions.put(set.getMetadata().getName(), set.getMetadata().getResourceVersion()));
    versions.put("warehouse", warehouse().getMetadata().getResourceVersion());
    return versions;
  }
}
