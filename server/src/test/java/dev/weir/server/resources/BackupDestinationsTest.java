package dev.weir.server.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.crds.yaml.ResourceParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupDestinationsTest {
  private static final String BACKUP =
      """
    apiVersion: weir.dev/v1alpha1
    kind: Backup
    metadata: {name: nightly}
    spec:
      warehouseRef: {name: lake}
      destination:
        azure: {account: acme, container: lake, %s}
    """;

  @Test
  void shouldResolveAnAzureContainerBesideTheTables(@TempDir Path folder) throws IOException {
    BackupDestinations destinations =
        new BackupDestinations(folder, folder, container("tables", "env:AZURE"));
    Backup backup = backup("prefix: backups, secretRef: {name: blob}");
    BackupBucket bucket = backup.getSpec().destination();
    assertThat(destinations.findMissingSecret(bucket).orElseThrow()).contains("azure.secretRef");

    Path secret = Files.createDirectory(folder.resolve("blob"));
    Files.writeString(secret.resolve("sasToken"), "sig=a");

    assertThat(destinations.findMissingSecret(bucket)).isEmpty();
    assertThat(destinations.findProblem(backup)).isEmpty();
    assertThat(destinations.resolve(bucket)).isEqualTo(container("backups", "file:" + secret));
    assertThat(destinations.findProblem(backup("prefix: tables/b")).orElseThrow())
        .contains("overlaps");
    assertThat(
            destinations
                .findProblem(backup("workloadIdentity: {tenantId: a, clientId: b}"))
                .orElseThrow())
        .contains("requires a Kubernetes cluster");
  }

  private static StorageConfig container(String prefix, String credentials) {
    return StorageConfig.azure(AzureLocation.of("acme", "lake", prefix, null), credentials);
  }

  private static Backup backup(String fields) {
    return (Backup) ResourceParser.parse("test", BACKUP.formatted(fields)).getFirst().resource();
  }
}
