package dev.weir.operator.apply;

import dev.weir.contracts.error.Hints;
import dev.weir.contracts.error.WeirException;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Formats exceptions as status messages. */
public final class FailureMessages {
  private FailureMessages() {}

  /**
   * Returns the cause and the hint. The details of an unexpected exception appear only in the log.
   */
  public static String text(Exception failure) {
    if (failure instanceof WeirException weir) {
      return Hints.append(String.valueOf(weir.getMessage()), weir.hint());
    }
    if (failure instanceof KubernetesClientException rejected && rejected.getStatus() != null) {
      return "the API server rejected a request: " + rejected.getStatus().getMessage();
    }
    return "the operator failed with " + failure.getClass().getSimpleName() + "; see its log";
  }
}
