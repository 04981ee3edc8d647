package dev.weir.server.resources;

import dev.weir.contracts.config.BucketVariables;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.StorageEncryption;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.warehouse.storage.AzureStorage;
import dev.weir.crds.warehouse.storage.BackupBucket;
import dev.weir.crds.warehouse.storage.S3Encryption;
import dev.weir.crds.warehouse.storage.S3Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves the destination of a Backup in standalone mode, where a Secret is a directory. */
public final class BackupDestinations {
  /** Maps the keys of a bucket's Secret to the file names that the S3 client reads. */
  private static final Map<String, String> FILES =
      Map.of("accessKey", "access-key-id", "secretKey", "secret-access-key");

  private final Path secrets;
  private final Path scratch;
  private final @Nullable StorageConfig tables;

  /**
   * @param secrets the directory with one directory per Secret
   * @param scratch the directory for temporary files
   * @param tables the bucket that stores table data; null if a directory stores it
   */
  public BackupDestinations(Path secrets, Path scratch, @Nullable StorageConfig tables) {
    this.secrets = secrets;
    this.scratch = scratch;
    this.tables = tables;
  }

  /** Returns why the destination cannot be used in this process. */
  Optional<String> findProblem(Backup backup) {
    BackupBucket bucket = backup.getSpec().destination();
    if (bucket.azure() != null && bucket.azure().workloadIdentity() != null) {
      return Optional.of(
          "spec.destination.azure.workloadIdentity requires a Kubernetes cluster; use secretRef, or omit both to use the AZURE_* variables of the server");
    }
    if (bucket.s3() != null && bucket.s3().webIdentity() != null) {
      return Optional.of(
          "spec.destination.s3.webIdentity requires a Kubernetes cluster; use secretRef, or omit"
              + " both to use the AWS_* variables of the server");
    }
    if (bucket.s3() != null && bucket.s3().usesInstanceRole()) {
      return Optional.of(
          "spec.destination.s3.instanceRole requires a Kubernetes cluster; omit it, and start the"
              + " server with AWS_EC2_METADATA_DISABLED=false");
    }
    if (tables != null && bucket.overlaps(tables, backup.namespaceOrDefault())) {
      return Optional.of(
          "spec.destination: "
              + bucket.url()
              + " overlaps the storage of the tables; use another"
              + " bucket, or a prefix beside "
              + BucketVariables.TABLES.keyPrefix());
    }
    return bucket.findProblem("spec.destination");
  }

  /** Returns a message about the missing files of the destination's Secret. */
  Optional<String> findMissingSecret(BackupBucket bucket) {
    if (bucket.azure() != null) {
      return bucket
          .findSecret()
          .map(secret -> secrets.resolve(secret.name()))
          .filter(
              folder ->
                  StorageConfig.Azure.SECRET_KEYS.stream()
                          .map(folder::resolve)
                          .filter(Files::isRegularFile)
                          .count()
                      != 1)
          .map(
              folder ->
                  "spec.destination.azure.secretRef: create exactly one of accountKey and sasToken in "
                      + folder);
    }
    return bucket.findSecret().stream()
        .flatMap(
            secret -> FILES.keySet().stream().sorted().map(secrets.resolve(secret.name())::resolve))
        .filter(file -> !Files.isRegularFile(file))
        .map(Path::toString)
        .reduce((one, other) -> one + " and " + other)
        .map(files -> "spec.destination.s3.secretRef: create " + files);
  }

  /** Returns the configuration of the destination's object store. */
  StorageConfig resolve(BackupBucket bucket) throws IOException {
    if (bucket.azure() instanceof AzureStorage azure) {
      return StorageConfig.azure(
          azure.location(),
          bucket
              .findSecret()
              .map(secret -> "file:" + secrets.resolve(secret.name()))
              .orElse(StorageConfig.Azure.ENVIRONMENT));
    }
    S3Storage s3 = Objects.requireNonNull(bucket.s3());
    S3Encryption encryption = s3.encryption();
    return StorageConfig.s3(
        StorageConfig.S3
            .of(
                s3.endpoint(),
                s3.region(),
                s3.bucket(),
                Objects.requireNonNullElse(s3.prefix(), ""),
                s3.pathStyle(),
                s3.secretRef() == null
                    ? BucketVariables.AWS_ENVIRONMENT
                    : "file:" + link(s3.secretRef()))
            .withEncryption(
                encryption == null
                    ? null
                    : new StorageEncryption(
                        encryption.type() == S3Encryption.Type.SSE_KMS
                            ? StorageEncryption.SSE_KMS
                            : StorageEncryption.SSE_S3,
                        encryption.kmsKeyId())));
  }

  /** Links the files of a Secret under the client's names, so that no credential is copied. */
  private Path link(ObjectRef secret) throws IOException {
    Path folder =
        Files.createDirectories(scratch.resolve("backup-credentials").resolve(secret.name()));
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Path link = folder.resolve(file.getValue());
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, secrets.resolve(secret.name()).resolve(file.getKey()));
    }
    return folder;
  }
}
