package dev.weir.operator.warehouse.desired;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.pod.PodKind;
import dev.weir.crds.validation.ComponentPods;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.warehouse.PodWarnings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how templates, the platform and an upgrade affect the pods of a Warehouse. */
class WarehousePodsTest {
  private static final String ALL_COMPONENTS =
      "worker: {}\nredis: {managed: {}}\nsearch: {managed: {}}\n";
  private static final String FORMER_IMAGE = "minio/minio:RELEASE.2025-09-07T16-13-09Z";
  private static final OperatorConfig DEFAULTS =
      OperatorConfig.of(
          Map.of(
              OperatorConfig.IMAGE_REPOSITORY, "weir",
              OperatorConfig.IMAGE_TAG, "1",
              OperatorConfig.NAMESPACE, "weir-system",
              OperatorConfig.POD, "operator-0"));

  private static final String DIGEST = "sha256:" + "ab".repeat(32);
  private static final OperatorConfig PINNED =
      OperatorConfig.of(
          Map.of(
              OperatorConfig.IMAGE_REPOSITORY, "localhost:5000/weir",
              OperatorConfig.IMAGE_TAG, "1",
              OperatorConfig.IMAGE_DIGEST, DIGEST,
              OperatorConfig.IMAGE_PULL_SECRETS, "shared",
              OperatorConfig.NAMESPACE, "weir-system",
              OperatorConfig.POD, "operator-0"));

  private static Warehouse warehouse(String spec) {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: lake}\nspec:\n"
            + spec.indent(2);
    return ResourceParser.parseOne(Warehouse.class, "test", yaml);
  }

  private static List<HasMetadata> objects(Warehouse warehouse, OperatorConfig config) {
    return WarehouseObjects.of(TestingWarehouseModels.of(warehouse, config, 1, true));
  }

  /** Returns the pod templates by component. */
  private static Map<String, PodTemplateSpec> pods(List<HasMetadata> objects) {
    Map<String, PodTemplateSpec> pods = new TreeMap<>();
    for (HasMetadata object : objects) {
      String component = object.getMetadata().getLabels().get("app.kubernetes.io/component");
      if (object instanceof Deployment deployment) {
        pods.put(component, deployment.getSpec().getTemplate());
      } else if (object instanceof StatefulSet set) {
        pods.put(component, set.getSpec().getTemplate());
      }
    }
    return pods;
  }

  @Test
  void shouldMountARepositorySecretWithoutRepeatingAVariable() {
    Warehouse warehouse =
        warehouse("repositories: [{url: 'https://git.example.com/a', secretRef: {name: git}}]");

    Container web =
        pods(objects(warehouse, DEFAULTS)).get("web").getSpec().getContainers().getFirst();

    assertThat(web.getEnv())
        .extracting(EnvVar::getName)
        .contains("WEIR_SECRETS")
        .doesNotHaveDuplicates();
    assertThat(web.getVolumeMounts())
        .anyMatch(mount -> mount.getMountPath().startsWith("/etc/weir/secrets/_git-"));
  }

  private static Map<String, PodTemplateSpec> pods(String spec) {
    return pods(objects(warehouse(spec), TestingConfig.withoutLeaderElection()));
  }

  private static Container main(PodTemplateSpec pod) {
    return pod.getSpec().getContainers().getFirst();
  }

  private static List<String> cacheVariables(PodTemplateSpec pod) {
    return main(pod).getEnv().stream()
        .filter(variable -> variable.getName().matches("WEIR_(SHARED_CACHE|REDIS)_.*"))
        .map(variable -> variable.getName() + "=" + variable.getValue())
        .toList();
  }

  @Test
  void shouldLetGatewaysReachTheRedisOfTheQueueOnlyIfItHoldsTheCache() {
    List<HasMetadata> objects =
        objects(warehouse(ALL_COMPONENTS + "cache: {backend: Redis}"), DEFAULTS);

    Map<String, PodTemplateSpec> pods = pods(objects);
    assertThat(cacheVariables(pods.get("gateway")))
        .contains("WEIR_SHARED_CACHE_BACKEND=REDIS")
        .anyMatch(variable -> variable.startsWith("WEIR_REDIS_URL=redis://lake-redis"))
        .isEqualTo(cacheVariables(pods.get("web")))
        .isEqualTo(cacheVariables(pods.get("worker")));
    assertThat(objects)
        .filteredOn(object -> object instanceof NetworkPolicy)
        .filteredOn(policy -> policy.getMetadata().getName().equals("lake-redis"))
        .singleElement()
        .asString()
        .contains("component=gateway");
    assertThat(cacheVariables(pods(ALL_COMPONENTS).get("gateway"))).isEmpty();
  }

  @Test
  void shouldPassTheCachesOwnRedisAndItsSecret() {
    Map<String, PodTemplateSpec> pods =
        pods(
            ALL_COMPONENTS
                + "cache: {backend: Redis, redis: {url: 'redis://cache', secretRef: {name: login}}}");

    assertThat(List.of("gateway", "web", "worker"))
        .map(pods::get)
        .allSatisfy(
            pod -> {
              assertThat(cacheVariables(pod))
                  .contains("WEIR_SHARED_CACHE_REDIS_URL=redis://cache")
                  .filteredOn(variable -> variable.startsWith("WEIR_REDIS_PREFIX="))
                  .hasSize(1);
              assertThat(main(pod).getVolumeMounts())
                  .anyMatch(mount -> mount.getMountPath().equals("/etc/weir/cache-redis"));
            });
  }

  @Test
  void shouldApplyTheWarehousesSettingsToEveryPod() {
    Map<String, PodTemplateSpec> pods =
        pods(
            ALL_COMPONENTS
                + """
                image: {pullSecretRefs: [{name: registry}]}
                podTemplate:
                  spec:
                    securityContext: {runAsUser: 4711}
                    imagePullSecrets: [{name: agents}]
                    containers: [{name: agent, image: "agent:1"}, {name: main, env: [{name: TZ, value: UTC}]}]
                """);

    assertThat(pods)
        .hasSize(8)
        .allSatisfy(
            (component, pod) -> {
              PodSpec spec = pod.getSpec();
              assertThat(spec.getContainers())
                  .extracting(Container::getName)
                  .containsExactly(component, "agent");
              assertThat(main(pod).getEnv()).hasSizeGreaterThan(1);
              assertThat(main(pod).getEnv().getLast()).isEqualTo(new EnvVar("TZ", "UTC", null));
              assertThat(spec.getSecurityContext().getRunAsUser()).isEqualTo(4711);
              assertThat(spec.getSecurityContext().getFsGroup()).isEqualTo(4711);
              assertThat(spec.getSecurityContext().getRunAsNonRoot()).isTrue();
              assertThat(spec.getImagePullSecrets())
                  .extracting(LocalObjectReference::getName)
                  .containsExactly("registry", "agents");
              assertThat(pod.getMetadata().getAnnotations())
                  .containsEntry(ComponentPodBuilder.SAFE_TO_EVICT, "true");
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | localhost:5000/weir:1@DIGEST | 1",
        "{pullSecretRefs: [{name: own}]} | localhost:5000/weir:1@DIGEST | 1",
        "{tag: v2} | localhost:5000/weir:v2 | v2",
        "{repository: fork} | fork:1 | 1",
        "{tag: 'v2@sha256:cd'} | localhost:5000/weir:v2@sha256:cd | v2"
      })
  void shouldRunTheOperatorsDigestUnlessTheWarehouseOverridesTheImage(
      String image, String expected, String version) {
    Warehouse warehouse = warehouse("worker: {}\nimage: " + image);

    WarehouseModel model = TestingWarehouseModels.of(warehouse, PINNED, 1, true);

    Map<String, PodTemplateSpec> pods = pods(WarehouseObjects.of(model));
    assertThat(List.of("meta", "gateway", "web", "worker"))
        .extracting(component -> main(pods.get(component)).getImage())
        .containsOnly(expected.replace("DIGEST", DIGEST));
    assertThat(model.version()).isEqualTo(version);
  }

  @ParameterizedTest
  @CsvSource({"'{tag: v2}', shared", "'{pullSecretRefs: [{name: own}]}', own"})
  void shouldUseTheOperatorsPullSecretsUnlessTheWarehouseHasItsOwn(String image, String secret) {
    assertThat(pods(objects(warehouse(ALL_COMPONENTS + "image: " + image), PINNED)).values())
        .hasSize(8)
        .extracting(pod -> pod.getSpec().getImagePullSecrets())
        .containsOnly(List.of(new LocalObjectReference(secret)));
  }

  @Test
  void shouldMergeTheWarehousesTemplateThenTheSettingsThenTheComponentsTemplate() {
    Map<String, PodTemplateSpec> pods =
        pods(
            """
            podTemplate:
              metadata: {labels: {a: shared, b: shared, c: shared}}
              spec:
                tolerations: [{key: shared, operator: Exists}]
                containers:
                  - {name: main, env: [{name: KEY, value: plain}]}
                  - {name: agent, image: "agent:1"}
            web:
              pod:
                labels: {b: pod, c: pod}
                resources: {requests: {cpu: 2, ephemeral-storage: 1Gi}}
              podTemplate:
                metadata:
                  labels: {c: own}
                  annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}
                spec:
                  tolerations: [{key: own, operator: Exists}]
                  affinity: {$patch: delete}
                  securityContext: {$patch: replace, runAsNonRoot: true}
                  containers:
                    - {name: agent, $patch: delete}
                    - name: main
                      env: [{name: KEY, valueFrom: {secretKeyRef: {name: keys, key: web}}}]
                      resources: {requests: {memory: 3Gi}}
                      livenessProbe: {tcpSocket: {port: 7400}}
            """);

    PodTemplateSpec web = pods.get("web");
    assertThat(web.getMetadata().getLabels())
        .containsAllEntriesOf(Map.of("a", "shared", "b", "pod", "c", "own"));
    assertThat(web.getMetadata().getAnnotations())
        .containsEntry(ComponentPodBuilder.SAFE_TO_EVICT, "false");
    assertThat(web.getSpec().getTolerations())
        .extracting(Toleration::getKey)
        .containsExactly("own", "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");
    assertThat(web.getSpec().getAffinity()).isNull();
    assertThat(web.getSpec().getSecurityContext().getRunAsUser()).isNull();
    assertThat(web.getSpec().getSecurityContext().getFsGroup()).isNull();
    assertThat(web.getSpec().getContainers()).hasSize(1);
    assertThat(main(web).getEnv().getLast().getValue()).isNull();
    assertThat(main(web).getResources().getRequests())
        .containsEntry("cpu", new Quantity("2"))
        .containsEntry("ephemeral-storage", new Quantity("1Gi"));
    assertThat(main(web).getResources().getLimits()).containsEntry("memory", new Quantity("3Gi"));
    assertThat(main(web).getLivenessProbe().getHttpGet()).isNull();
    assertThat(main(web).getLivenessProbe().getPeriodSeconds()).isEqualTo(10);
    assertThat(pods.get("gateway").getSpec().getContainers()).hasSize(2);
  }

  @Test
  void shouldAcceptTheDocumentedTemplate() throws IOException {
    String page = Files.readString(Path.of("../docs/operating/pods.md"));
    String example = page.split("```(yaml)?", -1)[1];

    Warehouse warehouse = ResourceParser.parseOne(Warehouse.class, "pods.md", example);

    assertThat(pods(objects(warehouse, DEFAULTS)).get("web").getSpec().getInitContainers())
        .extracting(Container::getName)
        .containsExactly("agent");
  }

  @Test
  void shouldLeaveTheUserToOpenShiftAndWarnAboutTheOfficialSearchImage() {
    OperatorConfig openShift = DEFAULTS.withOpenShift(true);
    Warehouse official = warehouse(ALL_COMPONENTS);
    Warehouse other =
        warehouse(
            ALL_COMPONENTS.replace(
                "search: {managed: {}}",
                "search: {managed: {podTemplate: {spec: {containers: [{name: main, image: any}]}}}}"));

    assertThat(pods(objects(other, openShift)).values())
        .hasSize(8)
        .extracting(pod -> pod.getSpec().getSecurityContext())
        .allSatisfy(
            context -> {
              assertThat(context.getRunAsNonRoot()).isTrue();
              assertThat(
                      new Long[] {
                        context.getRunAsUser(), context.getRunAsGroup(), context.getFsGroup()
                      })
                  .containsOnlyNulls();
            });
    assertThat(warnings(other, openShift, objects(other, openShift))).isEmpty();
    assertThat(warnings(official, DEFAULTS, objects(official, DEFAULTS))).isEmpty();
    assertThat(warnings(official, openShift, objects(official, openShift)))
        .singleElement()
        .asString()
        .contains("spec.search.managed", "runs only as user 1000");
  }

  private static List<String> warnings(
      Warehouse warehouse, OperatorConfig config, List<HasMetadata> objects) {
    return PodWarnings.of(warehouse, config, ObservedObjects.of(objects));
  }

  @Test
  void shouldWarnOfAnUnmaintainedObjectStore() {
    Warehouse warehouse =
        warehouse(
            "storage: {managed: {podTemplate: {spec: {containers: [{name: main, image: '%s'}]}}}}"
                .formatted(FORMER_IMAGE));

    assertThat(warnings(warehouse, DEFAULTS, objects(warehouse, DEFAULTS)))
        .singleElement()
        .asString()
        .contains(FORMER_IMAGE, "CVE-2025-62506");
  }

  @Test
  void shouldDeclareTlsPortsAndLetUnhealthyPodsBeEvicted() {
    List<HasMetadata> objects = objects(warehouse("web: {replicas: 2}"), DEFAULTS);

    assertThat(objects.stream().filter(Service.class::isInstance).map(Service.class::cast))
        .flatMap(service -> service.getSpec().getPorts())
        .filteredOn(port -> "tls".equals(port.getAppProtocol()))
        .extracting(port -> port.getName())
        .contains("grpc", "raft", "parts", "query");
    assertThat(objects)
        .filteredOn(PodDisruptionBudget.class::isInstance)
        .extracting(it -> ((PodDisruptionBudget) it).getSpec().getUnhealthyPodEvictionPolicy())
        .containsOnly("AlwaysAllow");
  }

  /** A name that {@link PodKind} misses could be replaced by a template without any message. */
  @Test
  void shouldReserveWhatTheOperatorPutsIntoPods() {
    // Earlier releases accepted templates that use port 7432, so its number is not reserved.
    Set<String> adjustable =
        Set.of(
            "port postgres-wire",
            "HOME",
            "OPENSEARCH_JAVA_OPTS",
            "WEIR_JOBS_MAX",
            "WEIR_WEB_DRAIN",
            "WEIR_TRUSTED_PROXIES");
    Warehouse all = warehouse(ALL_COMPONENTS + "storage: {managed: {}}\ndatabase: {managed: {}}");
    List<String> missing = new ArrayList<>();
    for (List<HasMetadata> golden :
        List.of(
            GoldenYaml.out("warehouse", "managed"),
            GoldenYaml.out("warehouse", "production"),
            GoldenYaml.out("computecluster", "replicas"))) {
      pods(golden)
          .forEach(
              (component, pod) -> {
                PodKind kind =
                    ComponentPods.find(all, component)
                        .map(ComponentPods::kind)
                        .orElse(PodKind.WEIR);
                missing.addAll(unreserved(kind, pod));
              });
    }
    assertThat(missing).as("add these to PodKind").isSubsetOf(adjustable);
  }

  private static List<String> unreserved(PodKind kind, PodTemplateSpec pod) {
    Container main = main(pod);
    return Stream.of(
            main.getEnv().stream().map(EnvVar::getName).filter(not(kind::reservesVariable)),
            main.getVolumeMounts().stream()
                .filter(
                    mount ->
                        !kind.reservesVolume(mount.getName())
                            || !kind.reservesMountPath(mount.getMountPath()))
                .map(mount -> mount.getName() + " at " + mount.getMountPath()),
            main.getPorts().stream()
                .filter(
                    port ->
                        !kind.reservesPort(port.getContainerPort())
                            || !kind.reservesPortName(port.getName()))
                .map(port -> "port " + port.getName()),
            pod.getSpec().getInitContainers().stream()
                .map(Container::getName)
                .filter(not(kind::reservesInitContainer)))
        .flatMap(names -> names)
        .toList();
  }
}
