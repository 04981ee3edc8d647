package dev.weir.operator.warehouse.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.storage.AzureStorage;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.warehouse.WarehouseValidation;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings for a bucket and a collector that a Warehouse's pods receive. */
class StorageSettingsTest {
  private static final String CONTAINER = "storage: {azure: {account: acme, container: lake, %s}}";
  private static final String BUCKET =
      "storage: {s3: {endpoint: 'https://minio', bucket: lake, %s}}";

  @Test
  void shouldProjectATokenForAWebIdentity() {
    Warehouse warehouse =
        warehouse(
            BUCKET.formatted(
                "encryption: {type: SSE-KMS, kmsKeyId: key}, webIdentity: {roleArn: role, "
                    + "stsEndpoint: 'https://sts', serviceAccountName: lake}"));

    PodSpec pod = pod(warehouse);

    assertThat(pod.getServiceAccountName()).isEqualTo("lake");
    assertThat(pod.getAutomountServiceAccountToken()).isFalse();
    assertThat(
            volume(pod, "/etc/weir/storage")
                .getProjected()
                .getSources()
                .getFirst()
                .getServiceAccountToken())
        .isEqualTo(new ServiceAccountTokenProjection("sts.amazonaws.com", 3600L, "token", null));
    assertThat(variables(pod))
        .containsAllEntriesOf(
            Map.of(
                "WEIR_STORAGE_ROLE_ARN", "role",
                "WEIR_STORAGE_WEB_IDENTITY_TOKEN_FILE", "/etc/weir/storage/token",
                "WEIR_STORAGE_STS_ENDPOINT", "https://sts",
                "WEIR_STORAGE_ENCRYPTION", "SSE-KMS",
                "WEIR_STORAGE_KMS_KEY_ID", "key"));
    assertThat(RequiredSecret.of(warehouse)).isEmpty();
  }

  @Test
  void shouldUseInjectedVariablesWithoutASecretOrWebIdentity() {
    Warehouse warehouse = warehouse(BUCKET.formatted("region: eu-west-1"));

    assertThat(variables(pod(warehouse))).containsEntry("WEIR_STORAGE_CREDENTIALS", "env:AWS");
    assertThat(pod(warehouse).getVolumes())
        .extracting(Volume::getName)
        .doesNotContain("storage-credentials");
    assertThat(RequiredSecret.of(warehouse)).isEmpty();
  }

  @Test
  void shouldEnableTheInstanceRoleOnlyOnRequest() {
    assertThat(variables(pod(warehouse(BUCKET.formatted("instanceRole: true")))))
        .containsEntry("WEIR_STORAGE_CREDENTIALS", "env:AWS")
        .containsEntry("AWS_EC2_METADATA_DISABLED", "false");
    assertThat(variables(pod(warehouse(BUCKET.formatted("instanceRole: false")))))
        .doesNotContainKey("AWS_EC2_METADATA_DISABLED");
  }

  @Test
  void shouldUseTheRegionOfTheEndpointUnlessAnotherIsGiven() {
    String frankfurt =
        "storage: {s3: {endpoint: 'https://s3.eu-central-1.amazonaws.com', bucket: lake, region: %s}}";
    Warehouse defaulted = warehouse(frankfurt.formatted("us-east-1"));

    assertThat(variables(pod(defaulted))).containsEntry("WEIR_STORAGE_REGION", "eu-central-1");
    assertThat(WarehouseValidation.problems(defaulted)).isEmpty();

    Warehouse contradicting = warehouse(frankfurt.formatted("eu-west-1"));
    assertThat(variables(pod(contradicting))).containsEntry("WEIR_STORAGE_REGION", "eu-west-1");
    assertThat(WarehouseValidation.problems(contradicting)).isEmpty();
  }

  @Test
  void shouldMountTheSecretOfAnAzureContainer() {
    Warehouse warehouse = warehouse(CONTAINER.formatted("prefix: /a/, secretRef: {name: blob}"));

    assertThat(variables(pod(warehouse)))
        .containsAllEntriesOf(
            Map.of(
                "WEIR_STORAGE_AZURE_ACCOUNT",
                "acme",
                "WEIR_STORAGE_BUCKET",
                "lake",
                "WEIR_STORAGE_PREFIX",
                "a",
                "WEIR_STORAGE_ENDPOINT",
                "https://acme.blob.core.windows.net"))
        .doesNotContainKeys("WEIR_STORAGE_REGION", "WEIR_STORAGE_CREDENTIALS");
    assertThat(volume(pod(warehouse), "/etc/weir/storage").getSecret().getSecretName())
        .isEqualTo("blob");
    assertThat(ManagedServices.runsStorage(warehouse)).isFalse();
    RequiredSecret secret = RequiredSecret.of(warehouse).getFirst();
    assertThat(secret.isSatisfiedWithout(List.of("sasToken"))).isTrue();
    assertThat(secret.isSatisfiedWithout(List.of())).isFalse();
    assertThat(secret.missing(secret.keys())).startsWith("spec.storage.azure.secretRef");
  }

  @Test
  void shouldProjectATokenForAWorkloadIdentity() {
    PodSpec pod =
        pod(
            warehouse(
                CONTAINER.formatted(
                    "workloadIdentity: {tenantId: t, clientId: c, serviceAccountName: lake}")));

    assertThat(pod.getServiceAccountName()).isEqualTo("lake");
    assertThat(
            volume(pod, "/etc/weir/storage")
                .getProjected()
                .getSources()
                .getFirst()
                .getServiceAccountToken()
                .getAudience())
        .isEqualTo("api://AzureADTokenExchange");
    assertThat(variables(pod))
        .containsAllEntriesOf(
            Map.of(
                "WEIR_STORAGE_CREDENTIALS",
                "env:STORAGE_AZURE",
                "STORAGE_AZURE_TENANT_ID",
                "t",
                "STORAGE_AZURE_CLIENT_ID",
                "c",
                "STORAGE_AZURE_FEDERATED_TOKEN_FILE",
                "/etc/weir/storage/token"));
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "a, 1", "a/b, 1", "ab, 0"})
  void shouldRefuseBackupsAmongTheTablesOfAContainer(String prefix, int conflicts) {
    BackupBucket backups =
        new BackupBucket(
            null, new AzureStorage("acme", "lake", prefix, "https://private", null, null));

    assertThat(
            BackupPods.conflicts(
                "spec.destination", backups, warehouse(CONTAINER.formatted("prefix: a"))))
        .hasSize(conflicts);
    assertThat(
            BackupPods.conflicts(
                "spec.destination", backups, warehouse(BUCKET.formatted("prefix: a"))))
        .isEmpty();
  }

  @Test
  void shouldMountTheCollectorsSecret() {
    Warehouse warehouse =
        warehouse(
            "tracing: {endpoint: 'http://otel:4318', samplingRatio: 0.25, secretRef: {name: otel}}");

    PodSpec pod = pod(warehouse);

    assertThat(variables(pod))
        .containsEntry("WEIR_TRACING_ENDPOINT", "http://otel:4318")
        .containsEntry("WEIR_TRACING_SAMPLING_RATIO", "0.25");
    assertThat(
            volume(pod, variables(pod).get("WEIR_TRACING_CREDENTIALS")).getSecret().getSecretName())
        .isEqualTo("otel");
    assertThat(RequiredSecret.of(warehouse))
        .containsExactly(new RequiredSecret("spec.tracing.secretRef", "otel", List.of()));
    assertThat(WarehouseValidation.problems(warehouse("tracing: {endpoint: 'http://a b'}")))
        .singleElement()
        .asString()
        .startsWith("spec.tracing.endpoint");
  }

  private static Warehouse warehouse(String spec) {
    return Serialization.unmarshal(
        "metadata: {name: lake, namespace: test, uid: '1'}\nspec: {" + spec + "}", Warehouse.class);
  }

  private static PodSpec pod(Warehouse warehouse) {
    var pod =
        WeirPods.of(
            "web",
            warehouse,
            TestingConfig.withoutLeaderElection(),
            warehouse.getSpec().web().pod());
    return StorageSettings.of(warehouse).addTo(pod).template(Map.of()).getSpec();
  }

  private static Map<String, String> variables(PodSpec pod) {
    Map<String, String> variables = new HashMap<>();
    for (EnvVar variable : pod.getContainers().getFirst().getEnv()) {
      variables.put(variable.getName(), variable.getValue());
    }
    return variables;
  }

  private static Volume volume(PodSpec pod, String path) {
    String name =
        pod.getContainers().getFirst().getVolumeMounts().stream()
            .filter(mount -> mount.getMountPath().equals(path))
            .findFirst()
            .orElseThrow()
            .getName();
    return pod.getVolumes().stream()
        .filter(volume -> volume.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
