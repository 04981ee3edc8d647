package dev.weir.queue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ties a job to the notebook or report that it was submitted for. */
public final class ContentJobs {
  private ContentJobs() {}

  /** Returns the arguments of a job that runs an object. */
  public static ObjectNode arguments(ContentKey key, String id) {
    return JsonNodeFactory.instance.objectNode().put("slug", key.slug()).put("id", id);
  }

  /** Finds the object of a job that has these {@link #arguments}, under its current name. */
  public static Optional<StoredContent> find(
      ContentRepository contents, ContentKind kind, Job job) {
    JsonNode arguments = InternalJson.readTree(JsonMappers.LENIENT, job.arguments());
    ContentKey key = new ContentKey(job.tenant(), kind, arguments.path("slug").asText());
    return find(contents, key, arguments.path("id").textValue(), job);
  }

  /** Finds the object of a job, under its current name. See {@link #isFor}. */
  public static Optional<StoredContent> find(
      ContentRepository contents, ContentKey key, @Nullable String id, Job job) {
    return id == null
        ? contents.find(key).filter(stored -> isFor(stored.summary(), key.slug(), null, job))
        : contents.findById(key, id);
  }

  /**
   * Returns whether a job was submitted for an object.
   *
   * @param id null in the jobs of earlier releases, which belong to no object that was created
   *     later
   */
  public static boolean isFor(ContentSummary object, String slug, @Nullable String id, Job job) {
    return id == null
        ? object.key().slug().equals(slug)
            && object.createdEpochMillis() <= job.createdEpochMillis()
        : object.id().equals(id);
  }
}
