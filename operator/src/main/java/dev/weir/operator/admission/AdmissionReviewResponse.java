package dev.weir.operator.admission;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Builds the AdmissionReview response for the API server. Stateless. */
final class AdmissionReviewResponse {
  static final String API_VERSION = "admission.k8s.io/v1";
  static final String KIND = "AdmissionReview";

  /** The API server may truncate longer warnings, possibly in the middle of a character. */
  static final int WARNING_CHARS_MAX = 250;

  private static final int UNPROCESSABLE = 422;

  private AdmissionReviewResponse() {}

  static ObjectNode of(String uid, Verdict verdict) {
    ObjectNode review = JsonNodeFactory.instance.objectNode();
    review.put("apiVersion", API_VERSION).put("kind", KIND);
    boolean denied = verdict.outcome() == Verdict.Outcome.REFUSED;
    ObjectNode response = review.putObject("response").put("uid", uid).put("allowed", !denied);
    if (denied) {
      response
          .putObject("status")
          .put("code", UNPROCESSABLE)
          .put("reason", "Invalid")
          .put("message", verdict.message());
    } else if (!verdict.message().isEmpty()) {
      response.withArrayProperty("warnings").add(warning(verdict.message()));
    }
    verdict.warnings().forEach(text -> response.withArrayProperty("warnings").add(warning(text)));
    return review;
  }

  /** Flattens and truncates a message, because a warning is sent as a single-line HTTP header. */
  private static String warning(String message) {
    String line = message.replaceAll("\\s*\\R\\s*", "; ").replaceAll("\\p{Cntrl}", " ");
    if (line.length() <= WARNING_CHARS_MAX) {
      return line;
    }
    int end = WARNING_CHARS_MAX - 1;
    return line.substring(0, Character.isHighSurrogate(line.charAt(end - 1)) ? end - 1 : end) + "…";
  }
}
