package dev.weir.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.build.HostCommand;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.kind.Kind;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.Affinities;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rendered Helm chart. */
class HelmChartIT {
  private static final String VERSION = "0.2.0";
  private static final Map<String, String> SELECTOR =
      Map.of("app.kubernetes.io/name", "weir-operator");
  private static final String[] MONITORING = {
    "--set=monitoring.serviceMonitor.enabled=true",
    "--set=monitoring.podMonitor.enabled=true",
    "--set=monitoring.rules.enabled=true",
    "--set=monitoring.dashboards.enabled=true"
  };

  @TempDir static Path folder;
  private static Helm helm;

  @BeforeAll
  static void start() {
    helm = Helm.in(folder);
  }

  /** Omits the CRDs unless the values enable them, because parsing them is slow. */
  private static List<HasMetadata> render(String... values) throws IOException {
    String[] always = {Helm.chart(), "--namespace=weir-system", "--set=crds.install=false"};
    return helm.render(
        Stream.concat(Stream.of(always), Arrays.stream(values)).toArray(String[]::new));
  }

  private static <T extends HasMetadata> List<T> only(Class<T> type, List<HasMetadata> objects) {
    return objects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private static GenericKubernetesResource generic(String kind, List<HasMetadata> objects) {
    return only(GenericKubernetesResource.class, objects).stream()
        .filter(object -> object.getKind().equals(kind))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crds.install=true",
        "crds.install=false",
        "webhook.enabled=false",
        "replicas=2,commonLabels.a=b,commonAnnotations.c=d",
        "watchedNamespaces={a,b}",
        "monitoring.serviceMonitor.enabled=true,monitoring.podMonitor.enabled=true",
        "monitoring.rules.enabled=true,monitoring.dashboards.enabled=true",
        "podAnnotations.a=b,nodeSelector.c=d,tolerations[0].key=spot,image.pullSecrets={mine}"
      })
  void shouldPassHelmLint(String values) {
    assertThat(helm.run("lint", "--strict", Helm.chart(), "--set=" + values))
        .contains("0 chart(s) failed");
  }

  @Test
  void shouldRenderTheSameObjectsAsThePlainManifest() throws IOException {
    assertSame(
        render(),
        new InstallSettings(
            "weir-system",
            "weir-operator:" + VERSION,
            "weir",
            VERSION,
            null,
            null,
            null,
            null,
            null,
            null,
            Set.of(),
            1,
            true));
  }

  @Test
  void shouldRenderEverySettingOfThePlainManifest() throws IOException {
    assertSame(
        render(
            "--set=replicas=2",
            "--set=image.repository=reg.example.com/op",
            "--set-string=image.tag=1",
            "--set=dataPlane.repository=reg.example.com/weir,dataPlane.tag=v2",
            "--set=managed.minioImage=minio:3,managed.postgresImage=postgres:4,managed.redisImage=redis:5",
            "--set=managed.openSearchImage=search:6,managed.trinoImage=trino:7",
            "--set=npmRegistry=https://registry.example.com/npm/",
            "--set=watchedNamespaces={b,a}"),
        new InstallSettings(
            "weir-system",
            "reg.example.com/op:1",
            "reg.example.com/weir",
            "v2",
            "minio:3",
            "postgres:4",
            "redis:5",
            "search:6",
            "trino:7",
            "https://registry.example.com/npm/",
            Set.of("a", "b"),
            2,
            true));
  }

  @Test
  void shouldOmitTheWebhookWhenDisabled() throws IOException {
    assertSame(
        render("--set=webhook.enabled=false"),
        new InstallSettings(
            "weir-system",
            "weir-operator:" + VERSION,
            "weir",
            VERSION,
            null,
            null,
            null,
            null,
            null,
            null,
            Set.of(),
            1,
            false));
  }

  /**
   * Compares the chart with the plain manifest, ignoring the Namespace and the CRDs, which only one
   * of them contains.
   */
  private static void assertSame(List<HasMetadata> rendered, InstallSettings settings) {
    assertThat(
            rendered.stream()
                .filter(object -> !(object instanceof CustomResourceDefinition))
                .map(Serialization::asYaml))
        .containsExactlyInAnyOrderElementsOf(
            InstallManifest.of(settings).stream()
                .filter(object -> !(object instanceof Namespace))
                .map(Serialization::asYaml)
                .toList());
  }

  @Test
  void shouldInstallAndRetainTheCrds() throws IOException {
    List<CustomResourceDefinition> rendered =
        only(CustomResourceDefinition.class, helm.render(Helm.chart()));

    assertThat(rendered).hasSize(Kind.values().length);
    for (CustomResourceDefinition crd : rendered) {
      ObjectMeta metadata = crd.getMetadata();
      assertThat(metadata.getAnnotations()).isEqualTo(Map.of("helm.sh/resource-policy", "keep"));
      metadata.setAnnotations(Map.of());
      Path generated = Path.of("../crds/generated", metadata.getName() + ".yaml");
      assertThat(Serialization.asYaml(crd))
          .isEqualTo(
              Serialization.asYaml(
                  Serialization.unmarshal(
                      Files.readString(generated), CustomResourceDefinition.class)));
    }
    assertThat(render("--set=crds.install=false"))
        .isNotEmpty()
        .noneMatch(CustomResourceDefinition.class::isInstance);
  }

  @Test
  void shouldApplyThePodSchedulingValues() throws IOException {
    Deployment deployment =
        only(
                Deployment.class,
                render(
                    "--set=podAnnotations.a=b,nodeSelector.c=d,priorityClassName=high",
                    "--set=tolerations[0].key=spot,image.pullSecrets={one,two}",
                    "--set=image.pullPolicy=Always,resources.limits.memory=1Gi"))
            .getFirst();

    PodTemplateSpec pod = deployment.getSpec().getTemplate();
    assertThat(pod.getMetadata().getAnnotations()).isEqualTo(Map.of("a", "b"));
    assertThat(pod.getSpec().getNodeSelector()).isEqualTo(Map.of("c", "d"));
    assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("high");
    assertThat(pod.getSpec().getTolerations()).extracting("key").containsExactly("spot");
    assertThat(pod.getSpec().getImagePullSecrets())
        .extracting("name")
        .containsExactly("one", "two");
    assertThat(pod.getSpec().getContainers().getFirst().getImagePullPolicy()).isEqualTo("Always");
    assertThat(pod.getSpec().getContainers().getFirst().getResources().getLimits().get("memory"))
        .hasToString("1Gi");
  }

  @Test
  void shouldLabelAndAnnotateEveryObjectWithoutChangingASelector() throws IOException {
    String values =
        "--set=crds.install=true,replicas=2,commonLabels.team=data,commonAnnotations.owner=ada,"
            + "podLabels.tier=control,serviceAccount.annotations.identity=weir";

    List<HasMetadata> all =
        render(Stream.concat(Arrays.stream(MONITORING), Stream.of(values)).toArray(String[]::new));

    assertThat(all)
        .extracting(HasMetadata::getMetadata)
        .allSatisfy(
            metadata -> {
              assertThat(metadata.getLabels()).containsEntry("team", "data");
              assertThat(metadata.getAnnotations()).containsEntry("owner", "ada");
            });
    assertThat(only(ServiceAccount.class, all).getFirst().getMetadata().getAnnotations())
        .containsEntry("identity", "weir");
    DeploymentSpec deployment = only(Deployment.class, all).getFirst().getSpec();
    assertThat(deployment.getTemplate().getMetadata().getLabels())
        .containsOnlyKeys("app.kubernetes.io/name", "team", "tier");
    assertThat(
            List.of(
                deployment.getSelector().getMatchLabels(),
                only(Service.class, all).getFirst().getSpec().getSelector(),
                only(PodDisruptionBudget.class, all)
                    .getFirst()
                    .getSpec()
                    .getSelector()
                    .getMatchLabels()))
        .containsOnly(SELECTOR);
  }

  @Test
  void shouldAddVariablesVolumesAndConstraintsToThePod() throws IOException {
    Path values =
        Files.writeString(
            folder.resolve("pod.yaml"),
            """
            replicas: 2
            extraEnv: [{name: WEIR_SCALE_DOWN_SECONDS, value: "300"}]
            extraVolumes: [{name: ca, configMap: {name: ca}}]
            extraVolumeMounts: [{name: ca, mountPath: /ca}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: system, operator: Exists}]}]
            topologySpreadConstraints:
              - {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}
              - {maxSkew: 1, topologyKey: row, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}
            """);

    List<HasMetadata> all = render("--values=" + values);

    assertThat(config(container(all)).scaleDownWindow()).hasSeconds(300);
    assertThat(container(all).getVolumeMounts()).extracting("name").containsExactly("tmp", "ca");
    PodSpec pod = pod(all);
    assertThat(pod.getVolumes()).extracting("name").containsExactly("tmp", "ca");
    assertThat(pod.getAffinity().getNodeAffinity()).isNotNull();
    assertThat(pod.getAffinity().getPodAntiAffinity())
        .isEqualTo(Affinities.spreadFrom(SELECTOR).getPodAntiAffinity());
    assertThat(pod.getTopologySpreadConstraints())
        .extracting(constraint -> constraint.getLabelSelector().getMatchLabels())
        .containsExactly(SELECTOR, Map.of("a", "b"));
  }

  @Test
  void shouldLetTheUserReplaceTheAntiAffinity() throws IOException {
    PodSpec pod = pod(render("--set=replicas=2", "--set-json=affinity={\"podAntiAffinity\":{}}"));

    assertThat(pod.getAffinity().getPodAntiAffinity()).isEqualTo(new PodAntiAffinity());
  }

  /** An upgrade with {@code --reuse-values} from an earlier release lacks these values. */
  @Test
  void shouldRenderTheDefaultsOfAbsentValues() throws IOException {
    String absent =
        Stream.of(
                "podDisruptionBudget",
                "rbac",
                "serviceAccount",
                "commonLabels",
                "commonAnnotations",
                "podLabels",
                "affinity",
                "topologySpreadConstraints",
                "extraEnv",
                "extraVolumes",
                "extraVolumeMounts",
                "image.digest",
                "dataPlane.digest",
                "dataPlane.pullSecrets")
            .map(value -> value + "=null")
            .collect(Collectors.joining(","));

    assertThat(render("--set=replicas=2," + absent)).isEqualTo(render("--set=replicas=2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rbac.aggregatedRoles=false | weir-operator weir-operator-webhook-weir-system",
        "watchedNamespaces={a},webhook.enabled=false | ''",
        "watchedNamespaces={a},webhook.enabled=false,rbac.aggregatedRoles=true"
            + " | weir-view-weir-system weir-edit-weir-system weir-admin-weir-system weir-team-weir-system"
      })
  void shouldCreateTheAggregatedRolesOnlyIfRequested(String values, String roles)
      throws IOException {
    assertThat(
            only(ClusterRole.class, render("--set=" + values)).stream()
                .map(role -> role.getMetadata().getName())
                .collect(Collectors.joining(" ")))
        .isEqualTo(roles);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "podLabels={\"app.kubernetes.io/name\":\"other\"} | selects the operator's pods",
        "commonLabels={\"app.kubernetes.io/name\":\"other\"} | selects the operator's pods",
        "extraEnv=[{\"name\":\"WEIR_IMAGE_TAG\",\"value\":\"1\"}] | from dataPlane.tag",
        "extraEnv=[{\"name\":\"WEIR_LEADER_ELECTION\",\"value\":\"false\"}] | Set replicas to 1"
      })
  void shouldRejectValuesThatContradictTheChart(String value, String message) {
    assertThatThrownBy(() -> render("--set=replicas=2", "--set-json=" + value))
        .hasMessageContaining(message);
  }

  @Test
  void shouldPinBothImagesByDigest() throws IOException {
    String operator = "sha256:" + "a".repeat(64);
    String dataPlane = "sha256:" + "b".repeat(64);

    Container container =
        container(
            render(
                "--set=image.digest=" + operator + ",dataPlane.digest=" + dataPlane,
                "--set=dataPlane.pullSecrets={one,two}"));

    assertThat(container.getImage()).isEqualTo("weir-operator:" + VERSION + "@" + operator);
    OperatorConfig config = config(container);
    assertThat(config.imageTag()).isEqualTo(VERSION);
    assertThat(config.imageDigest()).isEqualTo(dataPlane);
    assertThat(config.imagePullSecrets()).containsExactlyInAnyOrder("one", "two");
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', '', released",
    "'', other, '', ''",
    "mirror/weir, '', '', ''",
    "'', other, own, own"
  })
  void shouldUseTheDigestsOfAReleaseOnlyForItsOwnImages(
      String repository, String tag, String digest, String expected, @TempDir Path release)
      throws IOException {
    Map<String, String> digests =
        Map.of("", "", "released", "sha256:" + "a".repeat(64), "own", "sha256:" + "b".repeat(64));
    Path chart = release.resolve("weir");
    HostCommand.of("cp", "-R", Helm.chart(), chart.toString()).run("copy the chart");
    Files.writeString(
        chart.resolve("files/digests.yaml"),
        "{ weir: '%1$s', weir-operator: '%1$s' }".formatted(digests.get("released")));
    String values =
        "--set=crds.install=false,KEY.tag=%s,KEY.digest=%s".formatted(tag, digests.get(digest))
            + (repository.isEmpty() ? "" : ",KEY.repository=" + repository);

    Container container =
        container(
            helm.render(
                chart.toString(),
                values.replace("KEY", "image"),
                values.replace("KEY", "dataPlane")));

    assertThat(container.getImage().replaceFirst("^[^@]*@?", "")).isEqualTo(digests.get(expected));
    assertThat(Objects.toString(config(container).imageDigest(), ""))
        .isEqualTo(digests.get(expected));
  }

  private static Container container(List<HasMetadata> objects) {
    return pod(objects).getContainers().getFirst();
  }

  private static PodSpec pod(List<HasMetadata> objects) {
    return only(Deployment.class, objects).getFirst().getSpec().getTemplate().getSpec();
  }

  /** Returns the configuration that the operator reads from its container's environment. */
  private static OperatorConfig config(Container container) {
    return OperatorConfig.of(
        container.getEnv().stream()
            .collect(
                Collectors.toMap(
                    EnvVar::getName,
                    variable -> Objects.requireNonNullElse(variable.getValue(), "field"))));
  }

  @Test
  void shouldRenderMonitoringOnlyWhenEnabled() throws IOException {
    List<HasMetadata> without = render();
    assertThat(without).noneMatch(GenericKubernetesResource.class::isInstance);
    assertThat(only(ConfigMap.class, without)).isEmpty();

    List<HasMetadata> all = render(MONITORING);

    assertThat(only(GenericKubernetesResource.class, all))
        .extracting(HasMetadata::getKind)
        .containsExactlyInAnyOrder("ServiceMonitor", "PodMonitor", "PrometheusRule");
    assertThat(generic("PrometheusRule", all).<List<?>>get("spec", "groups")).hasSize(4);
    ConfigMap dashboards = only(ConfigMap.class, all).getFirst();
    assertThat(dashboards.getMetadata().getLabels()).containsEntry("grafana_dashboard", "1");
    for (String name : List.of("operator", "queries")) {
      assertThat(dashboards.getData().get("weir-" + name + ".json"))
          .isEqualTo(
              Files.readString(Path.of("../charts/weir/files/dashboards", name + ".json")).strip());
    }
  }

  @Test
  void shouldLabelMonitoringObjectsForPrometheus() throws IOException {
    List<HasMetadata> all =
        render(
            Stream.concat(
                    Arrays.stream(MONITORING),
                    Stream.of("serviceMonitor", "podMonitor", "rules", "dashboards")
                        .map(part -> "--set=monitoring." + part + ".labels.release=prometheus"))
                .toArray(String[]::new));

    assertThat(
            all.stream()
                .filter(
                    object ->
                        object instanceof GenericKubernetesResource || object instanceof ConfigMap))
        .hasSize(4)
        .allMatch(
            object ->
                object
                    .getMetadata()
                    .getLabels()
                    .equals(expectedLabels(object instanceof ConfigMap)));
  }

  private static Map<String, String> expectedLabels(boolean dashboards) {
    String name = "app.kubernetes.io/name";
    return dashboards
        ? Map.of(name, "weir-operator", "release", "prometheus", "grafana_dashboard", "1")
        : Map.of(name, "weir-operator", "release", "prometheus");
  }

  @Test
  void shouldScrapeWatchedNamespacesOnly() throws IOException {
    assertThat(
            generic("PodMonitor", render(MONITORING))
                .<Map<String, Object>>get("spec", "namespaceSelector"))
        .isEqualTo(Map.of("any", true));

    List<HasMetadata> some =
        render(
            Stream.of(MONITORING, new String[] {"--set=watchedNamespaces={a,b}"})
                .flatMap(Arrays::stream)
                .toArray(String[]::new));

    assertThat(generic("PodMonitor", some).<Map<String, Object>>get("spec", "namespaceSelector"))
        .isEqualTo(Map.of("matchNames", List.of("a", "b")));
  }

  /** The alerts on jobs use metrics of the web and worker pods. */
  @Test
  void shouldScrapeEveryServerComponent() throws IOException {
    assertThat(
            generic("PodMonitor", render(MONITORING))
                .<List<String>>get("spec", "selector", "matchExpressions", 0, "values"))
        .containsExactlyInAnyOrder("meta", "gateway", "compute", "web", "worker");
  }

  /** Each error names the value's path and the expected form. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "replicas=0 | /replicas | minimum: got 0, want 1",
        "replicas=two | /replicas | got string, want integer",
        "replica=2 | additional properties 'replica' not allowed | ",
        "image.repository= | /image/repository | minLength: got 0, want 1",
        "image.tag=1 | /image/tag | got number, want string",
        "image.tag=a:b | /image/tag | does not match pattern",
        "dataPlane.digest=abc | /dataPlane/digest | does not match pattern",
        "image.pullPolicy=Sometimes | /image/pullPolicy | must be one of 'Always', 'IfNotPresent',"
            + " 'Never'",
        "watchedNamespaces={Data} | /watchedNamespaces/0 | does not match pattern",
        "watchedNamespaces=data | /watchedNamespaces | got string, want array",
        "monitoring.serviceMonitor.interval=often | /monitoring/serviceMonitor/interval | pattern",
        "monitoring.rule.enabled=true | additional properties 'rule' not allowed | ",
        "webhook.enabled=yes | /webhook/enabled | got string, want boolean",
        "webhook.failurePolicy=Fail | additional properties 'failurePolicy' not allowed | ",
        "crds.keep=false | additional properties 'keep' not allowed | "
      })
  void shouldRejectInvalidValues(String value, String where, String why) {
    assertThatThrownBy(() -> render("--set=" + value))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("values don't meet the specifications of the schema(s)")
        .hasMessageContaining(where)
        .hasMessageContaining(why == null ? "" : why);
  }
}
