package dev.weir.storage.azure;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpResponse;
import dev.weir.storage.StoreAccessDeniedException;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Set;

/**
 * An error response of the Blob service. Its body is not used, because it can quote the signature.
 *
 * @param code the service's error code; empty if another server, such as a proxy, responded
 */
record AzureError(int status, String code) {
  static AzureError of(HttpResponse response) {
    String code = response.getHeaderValue(HttpHeaderName.fromString("x-ms-error-code"));
    return new AzureError(
        response.getStatusCode(), code != null && code.matches("\\w{1,100}") ? code : "");
  }

  boolean isTransient() {
    return (status >= 500 && status != 501) || status == 408 || status == 429;
  }

  boolean isDenial() {
    return status == 401 || status == 403;
  }

  /** A missing container, or a 404 of another server, implies nothing about the blob. */
  boolean isMissing() {
    return status == 404 && (code.equals("BlobNotFound") || code.equals("PathNotFound"));
  }

  boolean isConditionFalse() {
    return Set.of("ConditionNotMet", "BlobAlreadyExists", "PathAlreadyExists").contains(code);
  }

  boolean isPastEnd() {
    return status == 416;
  }

  /** Translates the error to the exceptions of {@code ObjectStore}. */
  IOException toException(String key) {
    String message =
        ("Azure Blob Storage returned " + status + " " + code).strip()
            + " for "
            + (key.isEmpty() ? "the container" : key);
    if (isMissing()) {
      return new NoSuchFileException(key);
    }
    if (isTransient()) {
      return new StoreUnreachableException(message, null);
    }
    if (isDenial()) {
      return new StoreAccessDeniedException(key, message, hintForDenial());
    }
    return new StoreRejectedException(
        message,
        switch (code) {
          case "ContainerNotFound" -> "Create the container, or correct its name or the account.";
          case "BlobArchived" -> "Move the blob from the archive tier to an online tier.";
          case "InvalidBlockList" ->
              "Try again: another writer replaced the blob during the upload.";
          default ->
              "Check that the endpoint is the account's Blob service, and that no lease or immutability policy protects the blob.";
        },
        null);
  }

  private String hintForDenial() {
    return switch (code) {
      case "KeyBasedAuthenticationNotPermitted" ->
          "Use workload identity, or allow Shared Key access to the storage account.";
      case "AuthorizationPermissionMismatch" ->
          "Give the SAS token the permissions rl to read or rcwdl to write, or give the identity the role Storage Blob Data Contributor.";
      default ->
          "Check the account key or the SAS token and its expiry, the network rules of the storage account, and this machine's clock.";
    };
  }
}
