package dev.weir.storage.azure;

import com.azure.core.exception.HttpResponseException;
import com.azure.storage.blob.BlobContainerClient;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.OutageWait;
import dev.weir.storage.StoreAccessDeniedException;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import dev.weir.storage.remote.Backoff;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.xml.stream.XMLStreamException;

/** Sends the requests for a container, with the timeouts and retry limits of S3. Thread-safe. */
final class AzureCalls implements AutoCloseable {
  private final ContainerClients clients;
  private final CredentialSource credentials;

  /** A step of a request that may fail. */
  interface Handler<I, T> {
    T handle(I input) throws IOException;
  }

  AzureCalls(AzureLocation location, CredentialSource credentials) {
    this.clients = new ContainerClients(location);
    this.credentials = credentials;
  }

  /**
   * Sends a request until it succeeds, fails permanently or reaches the retry limit.
   *
   * @param onError handles a permanent error
   */
  <T> T call(String key, Handler<BlobContainerClient, T> request, Handler<AzureError, T> onError)
      throws IOException {
    Callback<T> outcome =
        retry(
            () -> {
              try {
                T value = send(request);
                return () -> value;
              } catch (HttpResponseException failure) {
                AzureError error = AzureError.of(failure.getResponse());
                if (error.isTransient()) {
                  throw error.toException(key);
                }
                return () -> onError.handle(error);
              }
            });
    return outcome.run();
  }

  /** Like {@link #call(String, Handler, Handler)}, for a request that expects no error. */
  <T> T call(String key, Handler<BlobContainerClient, T> request) throws IOException {
    return call(
        key,
        request,
        error -> {
          throw error.toException(key);
        });
  }

  private interface Callback<T> {
    T run() throws IOException;
  }

  private <T> T retry(Callback<T> attempt) throws IOException {
    Duration wait = OutageWait.limit(Duration.ofMillis(StorageConfig.S3.OUTAGE_WAIT_MILLIS));
    var policy =
        RetryPolicy.<T>builder()
            .handleIf(AzureCalls::isTransient)
            .withDelayFn(execution -> Backoff.delay(execution.getAttemptCount()));
    if (wait.isPositive()) {
      policy.withMaxAttempts(-1).withMaxDuration(wait);
    } else {
      policy.withMaxAttempts(StorageConfig.S3.ATTEMPTS_MAX);
    }
    try {
      return Failsafe.with(policy.build()).get(attempt::run);
    } catch (FailsafeException failure) {
      if (Thread.currentThread().isInterrupted()
          || !(failure.getCause() instanceof IOException cause)) {
        throw new InterruptedIOException("interrupted while waiting for Azure Blob Storage");
      }
      throw cause instanceof StoreRejectedException
              || cause instanceof StoreUnreachableException
              || cause instanceof StoreAccessDeniedException
          ? cause
          : new StoreUnreachableException(
              "Azure Blob Storage did not respond: " + cause.getMessage(), cause);
    }
  }

  private static boolean isTransient(Throwable failure) {
    return failure instanceof IOException
        && !Thread.currentThread().isInterrupted()
        && !(failure instanceof StoreRejectedException
            || failure instanceof StoreAccessDeniedException
            || failure instanceof SSLPeerUnverifiedException
            || failure.getCause() instanceof CertificateException);
  }

  /** Sends a request, and again if it is denied and the credentials have been replaced. */
  private <T> T send(Handler<BlobContainerClient, T> request) throws IOException {
    StoreCredentials used = credentials.load();
    try {
      return execute(request, used);
    } catch (HttpResponseException failure) {
      if (!AzureError.of(failure.getResponse()).isDenial()) {
        throw failure;
      }
      credentials.invalidate(used);
      StoreCredentials renewed = credentials.load();
      if (renewed.equals(used)) {
        throw failure;
      }
      return execute(request, renewed);
    }
  }

  /** Unwraps the SDK's exceptions, except for an error response. */
  private <T> T execute(Handler<BlobContainerClient, T> request, StoreCredentials used)
      throws IOException {
    BlobContainerClient container = clients.authorizedBy(used);
    try {
      return request.handle(container);
    } catch (RuntimeException failure) {
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        if (cause instanceof HttpResponseException response) {
          throw response;
        }
        if (cause instanceof IOException io && !isMalformedResponse(io)) {
          throw io;
        }
      }
      throw new StoreRejectedException(
          "the response is not that of Azure Blob Storage",
          "Check that the endpoint is the Blob service of the storage account.",
          failure);
    }
  }

  /** The SDK wraps the errors of its XML parser in an IOException. */
  private static boolean isMalformedResponse(IOException failure) {
    return failure.getCause() instanceof XMLStreamException
        || failure.getCause() instanceof IllegalStateException;
  }

  @Override
  public void close() {
    clients.close();
  }
}
