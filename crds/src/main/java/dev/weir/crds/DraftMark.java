package dev.weir.crds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.hash.Sha256;
import java.util.Optional;

/**
 * The annotations that make a stored resource a draft of a managed one. A draft runs no schedule.
 *
 * @param source the slug of the managed object
 * @param base a digest of the source's spec at the time of the copy
 */
public record DraftMark(String source, String base) {
  private static final String SOURCE = ApiGroup.NAME + "/draft-of";
  private static final String BASE = ApiGroup.NAME + "/draft-base";

  /** Returns the mark for a new draft of a stored resource. */
  public static DraftMark of(String slug, JsonNode source) {
    return new DraftMark(slug, Sha256.hex(source.path("spec").toString()));
  }

  /** Returns a resource's mark. A managed resource is never a draft. */
  public static Optional<DraftMark> find(JsonNode resource) {
    JsonNode annotations = resource.at("/metadata/annotations");
    return annotations.has(SOURCE) && !annotations.has(ApiGroup.MANAGED_BY)
        ? Optional.of(
            new DraftMark(annotations.path(SOURCE).asText(), annotations.path(BASE).asText()))
        : Optional.empty();
  }

  public static boolean isDraft(JsonNode resource) {
    return find(resource).isPresent();
  }

  public void addTo(ObjectNode resource) {
    resource.withObject("/metadata/annotations").put(SOURCE, source).put(BASE, base);
  }
}
