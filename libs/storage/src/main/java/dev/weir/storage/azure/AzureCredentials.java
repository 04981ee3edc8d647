package dev.weir.storage.azure;

import dev.weir.contracts.component.SecretFiles;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.StoreRejectedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/** Resolves the credentials reference of a container. No metadata service is ever called. */
public final class AzureCredentials {
  private AzureCredentials() {}

  /**
   * Returns the source that a reference names; see {@link StorageConfig.Azure}.
   *
   * @throws WeirException INVALID_CONFIGURATION if the environment has no credentials
   */
  public static CredentialSource open(String reference, Map<String, String> environment) {
    String name = reference.substring(reference.indexOf(':') + 1);
    if (reference.startsWith("file:")) {
      return new MountedSecret(Path.of(name));
    }
    UnaryOperator<String> variable =
        suffix -> environment.getOrDefault(name + "_" + suffix, "").strip();
    String key = variable.apply("STORAGE_KEY");
    if (!key.isEmpty()) {
      return () -> new StoreCredentials.AccountKey(key);
    }
    String token = variable.apply("STORAGE_SAS_TOKEN");
    if (!token.isEmpty()) {
      return () -> new StoreCredentials.SasToken(token);
    }
    if (Stream.of("TENANT_ID", "CLIENT_ID", "FEDERATED_TOKEN_FILE")
        .map(variable)
        .anyMatch(String::isEmpty)) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the credentials for Azure Blob Storage are missing",
          "Set %1$s_STORAGE_KEY or %1$s_STORAGE_SAS_TOKEN, or for workload identity %1$s_TENANT_ID, %1$s_CLIENT_ID and %1$s_FEDERATED_TOKEN_FILE."
              .formatted(name));
    }
    return new WorkloadIdentity(
        variable.apply("AUTHORITY_HOST"),
        variable.apply("TENANT_ID"),
        variable.apply("CLIENT_ID"),
        variable.apply("FEDERATED_TOKEN_FILE"),
        new OkHttpClient());
  }

  /** A directory with one file per value, which is read again periodically and after a denial. */
  private static final class MountedSecret implements CredentialSource {
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Path folder;
    private @Nullable StoreCredentials cached;
    private long readNanos;

    MountedSecret(Path folder) {
      this.folder = folder;
    }

    @Override
    public synchronized StoreCredentials load() throws IOException {
      if (cached == null || System.nanoTime() - readNanos > CACHE_NANOS) {
        cached = read();
        readNanos = System.nanoTime();
      }
      return cached;
    }

    @Override
    public synchronized void invalidate(StoreCredentials rejected) {
      cached = null;
    }

    private StoreCredentials read() throws StoreRejectedException {
      Map<String, String> files;
      try {
        files = SecretFiles.read(folder, StorageConfig.Azure.SECRET_KEYS);
      } catch (UncheckedIOException failure) {
        throw new StoreRejectedException(
            "the Secret in " + folder + " cannot be read",
            "Check the permissions of its files.",
            failure);
      }
      if (files.size() != 1) {
        throw new StoreRejectedException(
            "the Secret in " + folder + " must have exactly one of accountKey and sasToken",
            "Correct the Secret that secretRef of the container names.",
            null);
      }
      String value = files.values().iterator().next();
      return files.containsKey(StorageConfig.Azure.ACCOUNT_KEY)
          ? new StoreCredentials.AccountKey(value)
          : new StoreCredentials.SasToken(value);
    }
  }
}
