package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingPorts;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.config.WebhookConfig;
import dev.weir.operator.install.InstallManifest;
import dev.weir.operator.install.InstallSettings;
import dev.weir.operator.install.Permissions;
import dev.weir.operator.install.WebhookObjects;
import dev.weir.operator.warehouse.ComponentCredentialsReader;
import dev.weir.operator.warehouse.desired.GoldenState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfigBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClassBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the installed RBAC rules are sufficient for the operator, and that it uses every one
 * of them.
 */
class PermissionsIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  /**
   * Permissions that the operator needs although no request in this test uses them. The finalizers
   * are checked by an admission plugin of some API servers, and leader election does not start
   * without the Lease update. The others are for expanding volumes, which needs a suitable storage
   * class, and for re-reading content after a concurrent modification.
   */
  private static final Set<String> WITHOUT_REQUEST =
      Stream.concat(
              Stream.of(
                  "weir.dev/warehouses/finalizers update",
                  "weir.dev/computeclusters/finalizers update",
                  "weir.dev/backups/finalizers update",
                  "weir.dev/backups get",
                  "coordination.k8s.io/leases update",
                  "/persistentvolumeclaims patch"),
              Arrays.stream(Kind.values())
                  .filter(kind -> kind.isContent() && kind != Kind.SERVICE_USER)
                  .map(kind -> "weir.dev/" + kind.plural() + " get"))
          .collect(Collectors.toSet());

  /** Self-reviews, which every authenticated user may create. */
  private static final Set<String> SELF_REVIEWS =
      Set.of(
          "authorization.k8s.io/selfsubjectrulesreviews create",
          "authorization.k8s.io/selfsubjectaccessreviews create");

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient admin = controlPlane.client();

  @TempDir Path folder;

  @Test
  void shouldUseExactlyThePermissionsThatItIsGranted() throws Exception {
    // Given an installation for one namespace
    String namespace = controlPlane.namespace("rights");
    String own = namespace + "-system";
    InstallSettings settings =
        new InstallSettings(
            own,
            "operator:1",
            "weir",
            "1",
            null,
            null,
            null,
            null,
            null,
            null,
            Set.of(namespace),
            1,
            true);
    URI webhook = URI.create("https://127.0.0.1:" + TestingPorts.findFree());
    for (HasMetadata object : InstallManifest.of(settings)) {
      if (object instanceof ValidatingWebhookConfiguration configuration) {
        // No pod backs the Service that the webhook configuration references.
        configuration
            .getWebhooks()
            .forEach(
                hook ->
                    hook.setClientConfig(
                        new WebhookClientConfigBuilder().withUrl(webhook.toString()).build()));
      }
      admin.resource(object).serverSideApply();
    }
    GoldenState.secretsOf("managed", namespace).forEach(secret -> admin.resource(secret).create());
    RecordedRequests requests = new RecordedRequests();
    OperatorConfig plain = RunningOperator.config(namespace);
    OperatorConfig config =
        new OperatorConfig(
            plain.imageRepository(),
            plain.imageTag(),
            plain.imageDigest(),
            plain.imagePullSecrets(),
            plain.minioImage(),
            plain.postgresImage(),
            plain.redisImage(),
            plain.openSearchImage(),
            plain.trinoImage(),
            plain.watchedNamespaces(),
            own,
            "operator-0",
            true,
            plain.scaleDownWindow(),
            plain.npmRegistry(),
            new WebhookConfig("127.0.0.1", webhook.getPort(), webhook),
            false);
    // An invalid Secret, which the operator must replace.
    admin
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(WebhookObjects.SECRET)
                .withNamespace(own)
                .endMetadata()
                .build())
        .create();

    // When the operator performs every kind of operation
    WarehouseNames names = new WarehouseNames(namespace, "team");
    try (TestingWeb web = new TestingWeb();
        TestingMetaGroup catalog = new TestingMetaGroup(admin, namespace, "team", folder);
        TestingDemandGateway gateway =
            new TestingDemandGateway(
                "scaled",
                () -> new ComponentCredentialsReader(admin).apply(names).token(),
                TestingTls.of(admin, names, WarehouseNames.GATEWAY));
        RunningOperator operator =
            new RunningOperator(
                restrictedClient(own, requests),
                config,
                catalog.addresses().withWeb(web.address()).withGateway(gateway.address()))) {
      awaitWebhookRegistration(own);
      issue(namespace);
      route(namespace);
      exerciseAllKinds(namespace, web);
      try (TestingKubelet unused = new TestingKubelet(admin, namespace);
          TestingNodes nodes =
              new TestingNodes(admin, names, "scaled", catalog.addresses().metaService(names, 0))) {
        scale(namespace, gateway, nodes);
      }
      release(namespace);
      prune(namespace);
      configuration(own).delete();
      assertThat(operator.isReady()).isTrue();
    }

    // Then
    Set<String> given = new TreeSet<>();
    given.addAll(flat(Permissions.inWatchedNamespaces()));
    given.addAll(flat(Permissions.inOwnNamespace()));
    given.addAll(flat(Permissions.ofWebhookInOwnNamespace()));
    given.addAll(flat(Permissions.ofWebhook(own)));
    given.removeAll(WITHOUT_REQUEST);
    Set<String> used = requests.all();
    used.removeAll(SELF_REVIEWS);
    assertThat(used).containsExactlyInAnyOrderElementsOf(given);
  }

  /** Deleting a namespace deletes its Role before the resources that have finalizers. */
  @Test
  void shouldNotBlockNamespaceDeletionAndStartWithoutTheNamespace() throws Exception {
    // Given an installation for two namespaces
    String gone = controlPlane.namespace("gone");
    String stays = controlPlane.namespace("stays");
    String own = stays + "-system";
    InstallManifest.of(
            new InstallSettings(
                own,
                "operator:1",
                "weir",
                "1",
                null,
                null,
                null,
                null,
                null,
                null,
                Set.of(gone, stays),
                1,
                true))
        .stream()
        .filter(object -> !(object instanceof ValidatingWebhookConfiguration))
        .forEach(object -> admin.resource(object).serverSideApply());
    try (RunningOperator operator = operator(own, gone, stays)) {
      dashboard(gone);
      awaitDashboard(gone);

      // When
      admin.rbac().roleBindings().inNamespace(gone).withName(InstallManifest.NAME).delete();
      admin.namespaces().withName(gone).delete();

      // Then
      Eventually.holds(() -> assertThat(admin.namespaces().withName(gone).get()).isNull());
    }

    // When the operator restarts
    try (RunningOperator operator = operator(own, gone, stays)) {
      dashboard(stays);

      // Then
      awaitDashboard(stays);
      assertThat(operator.isReady()).isTrue();
    }
  }

  private RunningOperator operator(String own, String... watched) {
    return new RunningOperator(
        restrictedClient(own, new RecordedRequests()),
        RunningOperator.config(watched),
        ComponentAddresses.inCluster());
  }

  private void dashboard(String namespace) {
    admin
        .resource(
            """
            apiVersion: weir.dev/v1alpha1
            kind: Dashboard
            metadata: { name: one, namespace: NAMESPACE }
            spec:
              warehouseRef: { name: none }
              title: T
              charts: [{ name: c, type: BigNumber, sql: SELECT 1 AS n, encoding: { value: n } }]
            """
                .replace("NAMESPACE", namespace))
        .create();
  }

  /** Waits until the operator has reconciled the dashboard and added its finalizer. */
  private void awaitDashboard(String namespace) throws Exception {
    Eventually.holds(
        () -> {
          Dashboard dashboard =
              admin.resources(Dashboard.class).inNamespace(namespace).withName("one").require();
          assertThat(dashboard.getStatus()).isNotNull();
          assertThat(dashboard.getMetadata().getFinalizers()).containsExactly("weir.dev/content");
        });
  }

  /** Waits until the operator has registered its webhook with the API server. */
  private void awaitWebhookRegistration(String own) throws Exception {
    Eventually.holds(
        () -> {
          var reported = configuration(own).require().getWebhooks().getFirst().getClientConfig();
          assertThat(reported.getCaBundle()).isNotEmpty();
          assertThat(reported.getUrl()).matches("https://127.0.0.1:[0-9]+/[0-9a-f]{32}");
        });
  }

  private Resource<ValidatingWebhookConfiguration> configuration(String own) {
    return admin
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withName(WebhookObjects.configuration(own));
  }

  /** Returns a client with only the permissions of the operator's ServiceAccount. */
  private KubernetesClient restrictedClient(String own, RecordedRequests requests) {
    String token =
        admin
            .serviceAccounts()
            .inNamespace(own)
            .withName(InstallManifest.NAME)
            .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
            .getStatus()
            .getToken();
    Config server = admin.getConfiguration();
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(server.getMasterUrl())
            .withCaCertData(server.getCaCertData())
            .withCaCertFile(server.getCaCertFile())
            .withOauthToken(token)
            .build();
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientBuilderConsumer(
            builder -> builder.addOrReplaceInterceptor("recorded", requests))
        .build();
  }

  /** Reconciles a Warehouse whose certificates are requested from cert-manager. */
  private void issue(String namespace) throws Exception {
    try (TestingIssuer issuer = new TestingIssuer(admin)) {
      var resource = admin.resource(IssuerIT.warehouse(namespace));
      var unused = resource.create();
      Eventually.holds(() -> assertThat(issuer.certificates(namespace)).hasSize(5));
      resource.delete();
    }
  }

  /** Creates, updates and deletes a resource of every kind. */
  private void exerciseAllKinds(String namespace, TestingWeb web) throws Exception {
    admin
        .resource(
            new PriorityClassBuilder()
                .withNewMetadata()
                .withName("high")
                .endMetadata()
                .withValue(1000)
                .build())
        .serverSideApply();
    TestingResources.createWarehouse(admin, "managed", namespace);
    web.acceptToken("of-a-person");
    // Without a kubelet, the operator reads claims and events to explain the pending pods.
    create("persistent-cache", "persistent-cache", namespace);
    new TestingWarehouse(admin, namespace)
        .awaitReason(ComputeCluster.class, "persistent-cache", "VolumePending");
    try (TestingKubelet unused = new TestingKubelet(admin, namespace)) {
      for (String kind : List.of("replicas", "external-autoscaler")) {
        create(kind, kind, namespace);
      }
      content(namespace);
      Eventually.holds(() -> assertThat(web.stored()).hasSizeGreaterThan(1));
      backUp(namespace);
      awaitStatuses(namespace);
    }
    Eventually.holds(
        () ->
            assertThat(
                    admin
                        .network()
                        .v1()
                        .ingresses()
                        .inNamespace(namespace)
                        .withName("team-web")
                        .get())
                .isNotNull());
  }

  /** Adds a node, which is removed again once meta reports that it is idle. */
  private void scale(String namespace, TestingDemandGateway gateway, TestingNodes nodes)
      throws Exception {
    create("autoscaling", "scaled", namespace);
    admin
        .resources(ComputeCluster.class)
        .inNamespace(namespace)
        .withName("scaled")
        .patch(MERGE, "{\"spec\":{\"autoscaling\":{\"standby\":{\"after\":\"1s\"}}}}");
    nodes.setStandby(true);
    for (int queries : List.of(1, 5, 0)) {
      gateway.run(queries);
      Eventually.holds(
          () -> {
            nodes.renew();
            Deployment deployment =
                admin.apps().deployments().inNamespace(namespace).withName("scaled-compute").get();
            assertThat(deployment).isNotNull();
            assertThat(deployment.getSpec().getReplicas())
                .as("%s", status(namespace))
                .isEqualTo(queries > 1 ? 2 : 1);
            // A scale-down marks a pod only if its node has registered.
            assertThat(nodes.listed()).hasSizeGreaterThanOrEqualTo(queries > 1 ? 2 : 1);
          });
    }
    Eventually.holds(
        () -> {
          nodes.renew();
          assertThat(status(namespace).conditions())
              .anyMatch(condition -> condition.reason().equals("Standby"));
        });
  }

  /**
   * Scales the meta StatefulSet beyond the group's size, so that the operator deletes the extra
   * claims.
   */
  private void release(String namespace) throws Exception {
    var pods = admin.apps().statefulSets().inNamespace(namespace).withName("team-meta");
    int members = pods.require().getSpec().getReplicas();
    pods.scale(members + 1);
    Eventually.holds(() -> assertThat(pods.require().getSpec().getReplicas()).isEqualTo(members));
  }

  private ComputeClusterStatus status(String namespace) {
    return admin
        .resources(ComputeCluster.class)
        .inNamespace(namespace)
        .withName("scaled")
        .get()
        .getStatus();
  }

  private void create(String golden, String name, String namespace) {
    ComputeCluster cluster = GoldenYaml.in("computecluster", golden, ComputeCluster.class);
    cluster.getMetadata().setNamespace(namespace);
    cluster.getMetadata().setName(name);
    cluster.getMetadata().setUid(null);
    admin
        .resource(
            Serialization.unmarshal(
                Serialization.asYaml(cluster).replace("name: \"local\"", "name: \"team\""),
                ComputeCluster.class))
        .create();
  }

  private void content(String namespace) {
    List<String> specs =
        List.of(
            "kind: Dashboard\n"
                + "spec: {warehouseRef: {name: team}, computeClusterRef: {name: persistent-cache}, title: T,"
                + " charts: [{name: c, type: BigNumber, sql: SELECT 1 AS n, encoding: {value:"
                + " n}}]}",
            "kind: Model\nspec: {warehouseRef: {name: team}, title: T, table: a.one}",
            "kind: Notebook\n"
                + "spec: {warehouseRef: {name: team}, title: T, cells: [{name: a, type: Text, text:"
                + " hello}]}",
            "kind: Report\n"
                + "spec: {warehouseRef: {name: team}, title: T, schedule: {cron: '0 7 * * *'},"
                + " content: {dashboardRef: {name: d}}, recipients: [{mail: {to:"
                + " [a@example.com]}}]}",
            "kind: Connection\n"
                + "spec: {warehouseRef: {name: team}, type: PostgreSQL, host: h, database: d,"
                + " secretRef: {name: s}}",
            "kind: Stream\nspec: {warehouseRef: {name: team}, bucket: {prefix: in, table: a.one}}",
            "kind: ServiceUser\nspec: {warehouseRef: {name: team}}",
            "kind: WarehouseRole\n"
                + "spec: {warehouseRef: {name: team}, members: [ada], grants: [{object: a,"
                + " privileges: [Select]}]}",
            "kind: Table\n"
                + "spec: {warehouseRef: {name: team}, namespace: a, columns: [{name: id, type:"
                + " BIGINT, nullable: false}], primaryKey: [id]}");
    for (String spec : specs) {
      admin
          .resource(
              "apiVersion: weir.dev/v1alpha1\nmetadata: {name: one, namespace: "
                  + namespace
                  + "}\n"
                  + spec)
          .create();
    }
  }

  /** Starts a backup, and changes its spec so that the pending Job is replaced. */
  private void backUp(String namespace) throws Exception {
    Backup backup = GoldenYaml.in("backup", "scheduled", Backup.class);
    backup.getMetadata().setNamespace(namespace);
    backup.getMetadata().setUid(null);
    String yaml =
        Serialization.asYaml(backup)
            .replace("\"local\"", "\"team\"")
            .replaceFirst("secretRef:\\s+name: .*", "");
    var unused = admin.resource(yaml).create();
    TestingJobs jobs = new TestingJobs(admin, namespace);
    jobs.awaitPod("nightly-backup-1");
    admin.resource(backup).patch(MERGE, "{\"spec\":{\"keep\":3}}");
    jobs.awaitPod("nightly-backup-2");
  }

  private void awaitStatuses(String namespace) throws Exception {
    for (Kind kind : Kind.values()) {
      Eventually.holds(
          () ->
              assertThat(admin.resources(kind.type()).inNamespace(namespace).list().getItems())
                  .as(kind.text())
                  .isNotEmpty()
                  .allSatisfy(
                      resource -> {
                        assertThat(resource.getStatus()).isNotNull();
                        if (kind.isContent()) {
                          assertThat(resource.getMetadata().getFinalizers())
                              .containsExactly("weir.dev/content");
                        }
                      }));
    }
  }

  /** Makes the operator prune objects that are no longer desired. */
  private void route(String namespace) throws Exception {
    try (TestingGatewayApi api = new TestingGatewayApi(admin)) {
      var resource = admin.resource(HttpRouteIT.warehouse(namespace));
      var unused = resource.create();
      Eventually.holds(() -> assertThat(api.route(namespace, "routed-web").get()).isNotNull());
      resource.patch(MERGE, "{\"spec\":{\"web\":{\"httpRoute\":null}}}");
      Eventually.holds(() -> assertThat(api.route(namespace, "routed-web").get()).isNull());
      resource.delete();
    }
  }

  private void prune(String namespace) throws Exception {
    TestingWarehouse objects = new TestingWarehouse(admin, namespace);
    var autoscaler = objects.named(HorizontalPodAutoscaler.class, "team-web");
    objects.patch(
        Warehouse.class, "team", "{'spec':{'web':{'replicas':1,'autoscaling':{'max':2}}}}");
    Eventually.holds(() -> assertThat(autoscaler.get()).isNotNull());
    objects.patch(Warehouse.class, "team", "{'spec':{'web':{'autoscaling':null}}}");
    Eventually.holds(() -> assertThat(autoscaler.get()).isNull());
    admin
        .resources(Warehouse.class)
        .inNamespace(namespace)
        .withName("team")
        .patch(
            MERGE,
            """
            {"metadata":{"annotations":{"weir.dev/database-moved-to":"external"}},
             "spec":{"web":{"ingress":null,"replicas":1},
             "database":{"managed":null,"external":{"url":"jdbc:postgresql://p/weir"}}}}\
            """);
    Eventually.holds(
        () -> {
          assertThat(
                  admin
                      .network()
                      .v1()
                      .ingresses()
                      .inNamespace(namespace)
                      .withName("team-web")
                      .get())
              .isNull();
          assertThat(
                  admin
                      .apps()
                      .statefulSets()
                      .inNamespace(namespace)
                      .withName("team-database")
                      .get())
              .isNull();
        });
    admin
        .resources(ComputeCluster.class)
        .inNamespace(namespace)
        .withName("replicas")
        .patch(MERGE, "{\"spec\":{\"cache\":{\"storageClassName\":\"fast\"}}}");
    Eventually.holds(
        () ->
            assertThat(
                    admin
                        .apps()
                        .deployments()
                        .inNamespace(namespace)
                        .withName("replicas-compute")
                        .get())
                .isNull());
    admin.resources(Dashboard.class).inNamespace(namespace).withName("one").delete();
    Eventually.holds(
        () ->
            assertThat(
                    admin.resources(Dashboard.class).inNamespace(namespace).withName("one").get())
                .isNull());
  }

  private static Set<String> flat(List<PolicyRule> rules) {
    return rules.stream()
        .flatMap(
            rule ->
                rule.getResources().stream()
                    .flatMap(
                        resource ->
                            rule.getVerbs().stream()
                                .map(
                                    verb ->
                                        rule.getApiGroups().getFirst()
                                            + "/"
                                            + resource
                                            + " "
                                            + verb)))
        .collect(Collectors.toSet());
  }
}
