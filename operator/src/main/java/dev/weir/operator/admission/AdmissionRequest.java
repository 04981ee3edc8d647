package dev.weir.operator.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.kind.Kind;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an AdmissionReview request that the webhook uses.
 *
 * @param uid the request ID, which the response must repeat
 * @param kind the resource kind; null if it is not a Weir kind
 * @param subresource the subresource; empty for the resource itself
 * @param object the resource as it would be stored; missing for a deletion
 * @param old the stored resource; null for a creation
 */
record AdmissionRequest(
    String uid, @Nullable Kind kind, String subresource, JsonNode object, @Nullable JsonNode old) {

  /** Parses a review. Empty if it is not a request of the supported API version. */
  static Optional<AdmissionRequest> of(@Nullable JsonNode review) {
    if (review == null
        || !review.path("apiVersion").asText().equals(AdmissionReviewResponse.API_VERSION)
        || !review.path("kind").asText().equals(AdmissionReviewResponse.KIND)
        || review.at("/request/uid").asText("").isEmpty()) {
      return Optional.empty();
    }
    JsonNode request = review.path("request");
    JsonNode old = request.path("oldObject");
    return Optional.of(
        new AdmissionRequest(
            request.path("uid").asText(),
            kind(request.path("kind")),
            request.path("subResource").asText(""),
            request.path("object"),
            old.isObject() ? old : null));
  }

  private static @Nullable Kind kind(JsonNode named) {
    return named.path("group").asText().equals(ApiGroup.NAME)
        ? Arrays.stream(Kind.values())
            .filter(kind -> kind.text().equals(named.path("kind").asText()))
            .findFirst()
            .orElse(null)
        : null;
  }

  /**
   * Returns whether the request creates or changes a spec. An unchanged spec is always admitted, so
   * that the finalizers and labels of an invalid resource can still be changed.
   */
  boolean changesSpec() {
    return kind != null
        && subresource.isEmpty()
        && object instanceof ObjectNode
        && object.at("/metadata/deletionTimestamp").isMissingNode()
        && (old == null || !old.path("spec").equals(object.path("spec")));
  }
}
