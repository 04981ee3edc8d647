package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.testing.TestingSchedule;
import dev.weir.crds.WeirResource;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.ComponentAddresses;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Backups and restores on a real API server with the real Job controller. No pod runs. */
class BackupIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final String BUCKET =
      "{s3: {endpoint: 'https://s3.example.com', bucket: backups, prefix: lake, secretRef: {name: s3}}}";

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private final String namespace = controlPlane.namespace("backup");
  private final TestingJobs jobs = new TestingJobs(client, namespace);

  @TempDir Path folder;

  @BeforeEach
  void enforceTheRestrictedPolicy() {
    client
        .namespaces()
        .withName(namespace)
        .patch(
            MERGE,
            "{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/enforce\":\"restricted\"}}}");
  }

  @Test
  void shouldRunOneJobAcrossAnOperatorRestartAndReportIt() throws Exception {
    try (TestingKubelet unused = new TestingKubelet(client, namespace)) {
      // Given a running backup
      createSecret();
      create("Warehouse", "lake", "{}");
      createBackup("schedule: {cron: '" + TestingSchedule.CRON + "'}, keep: 2");
      try (RunningOperator operator = operator(Duration.ZERO)) {
        awaitReady(backup(), "Unknown", "BackingUp", "Job nightly-backup-1");
      }

      // When it ends while no operator runs
      jobs.end("nightly-backup-1", 0, TestingJobs.success("first"));
      try (RunningOperator operator = operator(Duration.ZERO)) {

        // Then
        awaitReady(backup(), "True", "AsSpecified", "last good backup: first in s3://backups/lake");
        BackupStatus status = backup().require().getStatus();
        assertThat(status.lastBackup())
            .extracting(
                BackupSummary::bytes, BackupSummary::filesCopied, BackupSummary::backupsRetained)
            .containsExactly(3456L, 3L, 2);
        assertThat(status.nextRunTime()).isEqualTo(TestingSchedule.NEXT_RUN);
        assertThat(jobs.names()).containsExactly("nightly-backup-1");
      }
    }
  }

  @Test
  @Tag("long")
  void shouldReportEachObstacleAndRecover() throws Exception {
    try (TestingKubelet unused = new TestingKubelet(client, namespace)) {
      try (RunningOperator operator = operator(Duration.ZERO)) {
        createBackup("schedule: {cron: '" + TestingSchedule.DAILY_CRON + "'}");
        awaitReady(backup(), "False", "ReferenceNotFound", "Warehouse \"lake\"");
        create("Warehouse", "lake", "{}");
        awaitReady(backup(), "False", "SecretNotFound", "spec.destination.s3.secretRef");
        backup().patch(MERGE, destination("http://lake-storage:9000", "weir"));
        awaitReady(backup(), "False", "InvalidSpec", "overlaps the storage of Warehouse \"lake\"");
        createSecret();
        backup().patch(MERGE, destination("https://s3.example.com", "backups"));

        // A pod that has not started is replaced when the spec changes.
        jobs.awaitPod("nightly-backup-1");
        backup().patch(MERGE, "{\"spec\":{\"keep\":3}}");
        Eventually.holds(() -> assertThat(jobs.names()).containsExactly("nightly-backup-2"));
        jobs.end("nightly-backup-2", 137, null);
        awaitReady(backup(), "False", "BackupFailed", "(OOMKilled)");
      }

      // The retry is due after a minute. A sidecar keeps its pod running.
      try (RunningOperator operator = operator(Duration.ofMinutes(2))) {
        jobs.end("nightly-backup-3", 1, TestingJobs.failure(ErrorCode.UNAVAILABLE, "no bucket"));
        awaitReady(backup(), "False", "BackupFailed", "UNAVAILABLE: no bucket. Do this.");
        assertThat(backup().require().getStatus().lastFailure().count()).isEqualTo(2);
        backup()
            .patch(
                MERGE,
                "{\"spec\":{\"podTemplate\":{\"spec\":{\"containers\":[" + SIDECAR + "]}}}}");
        jobs.end("nightly-backup-4", 0, TestingJobs.success("first"));
        awaitReady(backup(), "True", "AsSpecified", "last good backup: first");
        Eventually.holds(() -> assertThat(jobs.names()).containsExactly("nightly-backup-3"));
      }

      // Three missed days result in one backup, whose deleted Job is a failure.
      try (RunningOperator operator = operator(Duration.ofDays(3))) {
        jobs.awaitPod("nightly-backup-5");
        awaitReady(backup(), "True", "AsSpecified", "Job nightly-backup-5");
        client.batch().v1().jobs().inNamespace(namespace).withName("nightly-backup-5").delete();
        awaitReady(backup(), "True", "BackupFailed", "was deleted before it finished");
        assertThat(backup().require().getStatus().lastBackup().id()).isEqualTo("first");

        warehouse().patch(MERGE, "{\"spec\":{\"hibernate\":true}}");
        awaitReady(backup(), "True", "Hibernated", "hibernates");
        backup().patch(MERGE, "{\"spec\":{\"suspend\":true}}");
        awaitReady(backup(), "True", "SuspendedByUser", "last good backup: first");
        assertThat(jobs.names()).containsExactly("nightly-backup-3");
      }
    }
  }

  private static final String SIDECAR =
      """
      {"name": "proxy", "image": "proxy:1",
       "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}""";

  @Test
  @Tag("long")
  void shouldServeOnlyAfterOneSuccessfulRestore() throws Exception {
    try (TestingKubelet unused = new TestingKubelet(client, namespace);
        TestingMetaGroup meta = new TestingMetaGroup(client, namespace, "lake", folder)) {
      try (RunningOperator operator =
          new RunningOperator(controlPlane, namespace, meta.addresses())) {
        // Given
        create("Warehouse", "lake", "{worker: {}, restore: {source: " + BUCKET + "}}");
        create("ComputeCluster", "default", "{warehouseRef: {name: lake}, replicas: 1}");
        createBackup("keep: 1");
        awaitReady(warehouse(), "False", "SecretNotFound", "spec.restore.source.s3.secretRef");
        createSecret();
        awaitReady(warehouse(), "False", "Restoring", "Job lake-restore-1");

        // When the backup is damaged
        jobs.end("lake-restore-1", 2, TestingJobs.failure(ErrorCode.CORRUPT_DATA_FILE, "damaged"));

        // Then nothing serves, even without the field, and nothing is backed up
        awaitReady(warehouse(), "False", "RestoreFailed", "CORRUPT_DATA_FILE: damaged");
        assertThat(
                Conditions.isTrue(
                    warehouse().require().getStatus().conditions(), ConditionType.STALLED))
            .isTrue();
        awaitReady(backup(), "False", "ReferenceNotReady", "is not ready");
        assertThat(deployments()).isEmpty();

        // When an older backup is restored
        warehouse().patch(MERGE, "{\"spec\":{\"restore\":{\"backupId\":\"older\"}}}");
        assertThat(jobs.awaitPod("lake-restore-2").getSpec().getContainers().getFirst().getEnv())
            .contains(new EnvVar(BackupEnvironment.ID, "older", null));
        jobs.end("lake-restore-2", 0, TestingJobs.success("older"));

        // Then
        awaitReady(warehouse(), "True", "AsSpecified", "restored from older in s3://backups/lake");
        jobs.awaitPod("nightly-backup-1");
        Eventually.holds(() -> assertThat(deployments()).hasSize(4));
      }

      // When the status is lost and the source's Secret is gone
      Map<String, String> before = deployments();
      client.secrets().inNamespace(namespace).withName("s3").delete();
      warehouse().subresource("status").patch(MERGE, "{\"status\":{\"restore\":null}}");
      try (RunningOperator operator =
          new RunningOperator(controlPlane, namespace, meta.addresses())) {

        // Then
        Eventually.holds(
            () ->
                assertThat(warehouse().require().getStatus().restore().backup().id())
                    .isEqualTo("older"));
        awaitReady(warehouse(), "True", "AsSpecified", "available");
        assertThat(jobs.names()).doesNotContain("lake-restore-3");
        assertThat(deployments()).isEqualTo(before);

        warehouse().patch(MERGE, "{\"spec\":{\"restore\":{\"backupId\":\"newer\"}}}");
        awaitReady(warehouse(), "False", "InvalidSpec", "restored only once");
        warehouse().patch(MERGE, "{\"spec\":{\"restore\":null}}");
        awaitReady(warehouse(), "True", "AsSpecified", "available");
        assertThatThrownBy(() -> create("Warehouse", "lake", "{restore: {source: " + BUCKET + "}}"))
            .hasMessageContaining("restore cannot be added to an existing Warehouse");
      }
    }
  }

  @Test
  @Tag("long")
  void shouldNotServeWhenTheFieldIsRemovedAfterAFailure() throws Exception {
    try (TestingKubelet unused = new TestingKubelet(client, namespace);
        TestingMetaGroup meta = new TestingMetaGroup(client, namespace, "lake", folder);
        RunningOperator operator = new RunningOperator(controlPlane, namespace, meta.addresses())) {
      createSecret();
      create("Warehouse", "lake", "{restore: {source: " + BUCKET + "}}");
      jobs.end("lake-restore-1", 137, null);
      awaitReady(warehouse(), "False", "RestoreFailed", "next attempt at");

      warehouse().patch(MERGE, "{\"spec\":{\"restore\":null}}");

      awaitReady(
          warehouse(),
          "False",
          "InvalidSpec",
          "cannot be removed before the restore has succeeded");
      assertThat(deployments()).isEmpty();
    }
  }

  private RunningOperator operator(Duration clockOffset) {
    return new RunningOperator(
        controlPlane.newClient(),
        RunningOperator.config(namespace),
        ComponentAddresses.inCluster(),
        InstantSource.offset(InstantSource.system(), clockOffset));
  }

  private void createSecret() {
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("s3")
                .withNamespace(namespace)
                .endMetadata()
                .withStringData(Map.of("accessKey", "a", "secretKey", "s"))
                .build())
        .create();
  }

  private void createBackup(String fields) {
    create(
        "Backup",
        "nightly",
        "{warehouseRef: {name: lake}, destination: " + BUCKET + ", " + fields + "}");
  }

  private void create(String kind, String name, String spec) {
    client
        .resource(
            "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s, namespace: %s}\nspec: %s"
                .formatted(kind, name, namespace, spec))
        .forceConflicts()
        .serverSideApply();
  }

  private static String destination(String endpoint, String bucket) {
    return "{\"spec\":{\"destination\":{\"s3\":{\"endpoint\":\"%s\",\"bucket\":\"%s\"}}}}"
        .formatted(endpoint, bucket);
  }

  private Resource<Backup> backup() {
    return client.resources(Backup.class).inNamespace(namespace).withName("nightly");
  }

  private Resource<Warehouse> warehouse() {
    return client.resources(Warehouse.class).inNamespace(namespace).withName("lake");
  }

  /** Returns the UID and generation of each Deployment. */
  private Map<String, String> deployments() {
    return client.apps().deployments().inNamespace(namespace).list().getItems().stream()
        .map(Deployment::getMetadata)
        .collect(
            Collectors.toMap(
                ObjectMeta::getName,
                metadata -> metadata.getUid() + " " + metadata.getGeneration()));
  }

  private static void awaitReady(
      Resource<? extends WeirResource<?, ?>> resource, String status, String reason, String message)
      throws Exception {
    Eventually.holds(
        () -> {
          WeirResource<?, ?> stored = resource.require();
          Condition ready = stored.getStatus().conditions().getFirst();
          assertThat(ready.status() + " " + ready.reason() + ": " + ready.message())
              .startsWith(status + " " + reason + ": ")
              .contains(message);
          assertThat(ready.observedGeneration()).isEqualTo(stored.getMetadata().getGeneration());
        });
  }
}
