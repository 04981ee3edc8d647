package dev.weir.web.trash;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ResourceDocument;
import dev.weir.content.Slug;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.Patterns;
import java.util.UUID;

/** Names an object that is restored after another object has taken its name. */
final class RestoredName {
  private static final int RANDOM_CHARACTERS = 8;

  private RestoredName() {}

  /**
   * Returns the slug to try: first the original, then {@code NAME-restored}, then that with a
   * random suffix.
   */
  static Slug candidate(Slug original, int attempt) {
    if (attempt == 0) {
      return original;
    }
    String random = UUID.randomUUID().toString().substring(0, RANDOM_CHARACTERS);
    String suffix = attempt == 1 ? "-restored" : "-restored-" + random;
    String name = original.name();
    String stem =
        name.substring(0, Math.min(name.length(), Patterns.OBJECT_NAME_MAX - suffix.length()));
    return new Slug(original.namespace(), stem.replaceFirst("[.-]+$", "") + suffix);
  }

  /**
   * Returns the JSON of a stored resource with the name and the link of {@code slug}. It is no
   * longer marked as managed, so that it can be edited if its resource is gone.
   */
  static String rename(String resource, Slug slug) {
    ObjectNode document = ResourceDocument.read(resource);
    document.withObject("/metadata").put("name", slug.name());
    if (document.at("/metadata/annotations") instanceof ObjectNode annotations) {
      annotations.remove(ApiGroup.MANAGED_BY);
    }
    if (document.path("status") instanceof ObjectNode status && status.hasNonNull("url")) {
      String url = status.path("url").asText();
      status.put("url", url.substring(0, url.lastIndexOf('/') + 1) + slug.text());
    }
    return document.toString();
  }
}
