package dev.weir.storage.s3;

import dev.weir.contracts.component.MountedCredential;
import dev.weir.contracts.component.SecretFiles;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.WebIdentity;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StoreCredentials;
import io.minio.credentials.Credentials;
import io.minio.credentials.Provider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Loads the credentials for a bucket. They are never logged. */
final class S3Credentials {
  /** How long credentials read from a mounted secret are cached. */
  static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private S3Credentials() {}

  /**
   * Returns the provider for a bucket. Only an {@code env:} reference reads the environment, so a
   * bucket with its own Secret or web identity never falls back to the identity of the process.
   *
   * @throws WeirException {@code INVALID_CONFIGURATION} if the credentials are missing
   */
  static Provider open(StorageConfig.S3 config, Map<String, String> environment) {
    if (config.webIdentity() instanceof WebIdentity identity) {
      return AwsCredentialChain.assuming(identity, config);
    }
    String reference = config.credentialsRef();
    String name = reference.substring(reference.indexOf(':') + 1);
    if (reference.startsWith("env:")) {
      return new AwsCredentialChain(new AwsVariables(name, environment), config).open();
    }
    Provider files = new MountedSecret(Path.of(name), System::nanoTime);
    files.fetch();
    return files;
  }

  /** Discards cached credentials after they expired, if their source can be updated. */
  static void renew(Provider credentials) {
    if (credentials instanceof MountedSecret files) {
      files.invalidate();
    } else if (credentials instanceof TemporaryCredentials role) {
      role.invalidate();
    }
  }

  /**
   * Obtains temporary credentials if they are needed. Called before each request, because {@link
   * Provider#fetch} cannot report an I/O failure.
   *
   * @return an action that records that the server rejected the request's key, and returns whether
   *     there is another
   */
  static BooleanSupplier prepare(Provider credentials) throws IOException {
    if (credentials instanceof TemporaryCredentials role) {
      role.prepare();
    } else if (credentials instanceof MountedSecret files) {
      String key = files.fetch().secretKey();
      return () -> files.replace(key);
    } else if (credentials instanceof SuppliedCredentials supplied && !supplied.isAnonymous()) {
      StoreCredentials key = supplied.prepare();
      return () -> supplied.replace(key);
    }
    return () -> false;
  }

  /**
   * @throws WeirException {@code INVALID_CONFIGURATION} if the value is missing
   */
  static String require(@Nullable String value, String name) {
    if (value == null || value.isBlank()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the S3 credential " + name + " is missing",
          "Set the missing S3 credential. In a cluster, check the Secret that secretRef of the bucket names.");
    }
    return value;
  }

  /**
   * A directory with one file per value, as Kubernetes mounts a Secret. The files are updated in
   * place.
   */
  static final class MountedSecret implements Provider {
    private static final MountedCredential KEY = MountedCredential.STORAGE;

    private final Path folder;
    private final LongSupplier nanoTime;
    private @Nullable Credentials latest;
    private @Nullable String rejected;
    private long readNanos;

    MountedSecret(Path folder, LongSupplier nanoTime) {
      this.folder = folder;
      this.nanoTime = nanoTime;
    }

    @Override
    public synchronized Credentials fetch() {
      long now = nanoTime.getAsLong();
      Credentials known = latest;
      if (known == null || now - readNanos > CACHE_NANOS) {
        Map<String, String> files = read();
        // During a rotation the previous key is valid until the server switches to the current one.
        String previous = files.get(KEY.previous());
        String secret =
            previous == null || previous.equals(rejected) ? files.get(KEY.key()) : previous;
        known =
            new Credentials(
                require(files.get("access-key-id"), folder.resolve("access-key-id").toString()),
                require(secret, folder.resolve(KEY.key()).toString()),
                files.get("session-token"),
                null);
        latest = known;
        readNanos = now;
      }
      return known;
    }

    private synchronized boolean replace(String key) {
      rejected = key;
      invalidate();
      return !fetch().secretKey().equals(key);
    }

    /** Makes the next request read the files again. */
    synchronized void invalidate() {
      latest = null;
    }

    @Override
    public String toString() {
      return "credentials in " + folder;
    }

    private Map<String, String> read() {
      try {
        return SecretFiles.read(
            folder, List.of("access-key-id", KEY.key(), KEY.previous(), "session-token"));
      } catch (UncheckedIOException expected) {
        return Map.of();
      }
    }
  }
}
