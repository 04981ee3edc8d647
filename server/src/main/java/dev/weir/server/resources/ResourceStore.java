package dev.weir.server.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.ApiGroup;
import dev.weir.datadir.DataDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The standalone replacement for the API server's storage. Each resource is a file that is written
 * atomically, and all resources are cached in memory. Thread-safe.
 */
public final class ResourceStore {
  private static final int RESOURCES_MAX = 10_000;

  /**
   * The format of creation timestamps. It has a fixed width, so that the strings sort by time.
   * Microsecond precision preserves the order of resources that are applied from the same file.
   */
  private static final DateTimeFormatter CREATED =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

  private final ObjectMapper json = JsonMappers.STRICT;
  private final Path folder;
  private final Map<ResourceKey, StoredResource> resources = new TreeMap<>();

  /** Loads the resources in {@code folder}, creating the directory if necessary. */
  public ResourceStore(Path folder) {
    this.folder = folder;
    try {
      Files.createDirectories(folder);
      for (Path file :
          FileTrees.list(folder).stream().filter(f -> f.toString().endsWith(".json")).toList()) {
        StoredResource resource = json.readValue(file.toFile(), StoredResource.class);
        resources.put(resource.key(), resource);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the resources in " + folder, e);
    }
  }

  /** Whether {@link ResourceStore#put} created the resource, changed it or left it unchanged. */
  public enum Outcome {
    created,
    configured,
    unchanged
  }

  /**
   * Stores a document whose metadata has a name and namespace. The document's status is ignored.
   *
   * @param source the file that the document was read from, or null
   */
  public synchronized Outcome put(JsonNode given, @Nullable String source) {
    JsonNode document = normalize(given);
    StoredResource desired = new StoredResource(document, source);
    StoredResource old = resources.get(desired.key());
    if (old == null && resources.size() >= RESOURCES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A data directory can hold at most " + RESOURCES_MAX + " resources.",
          "Delete unused resources, or run Weir on Kubernetes.");
    }
    boolean sameSpec = old != null && desiredState(old.document()).equals(desiredState(document));
    if (sameSpec && java.util.Objects.equals(old.source(), source)) {
      return Outcome.unchanged;
    }
    ObjectNode stored = document.deepCopy();
    ObjectNode metadata = (ObjectNode) stored.path("metadata");
    metadata.put(
        "uid",
        old == null
            ? UUID.randomUUID().toString()
            : old.document().path("metadata").path("uid").asText());
    metadata.put(
        "creationTimestamp",
        old == null
            ? CREATED.format(Instant.now())
            : old.document()
                .at("/metadata/creationTimestamp")
                .asText(CREATED.format(Instant.EPOCH)));
    metadata.put("generation", old == null ? 1 : old.generation() + (sameSpec ? 0 : 1));
    stored.remove("status");
    if (old != null && old.document().has("status")) {
      stored.set("status", old.document().path("status"));
    }
    save(new StoredResource(stored, source));
    return old == null ? Outcome.created : sameSpec ? Outcome.unchanged : Outcome.configured;
  }

  /** Returns the parts of a resource whose change needs a reconcile. */
  private static List<JsonNode> desiredState(JsonNode document) {
    JsonNode annotations = document.at("/metadata/annotations");
    return List.of(
        document.path("spec"),
        annotations.path(ApiGroup.CERTIFIED),
        annotations.path(ApiGroup.CERTIFIED_NOTE));
  }

  /** Replaces the status, unless the resource was deleted or its generation has changed. */
  public synchronized void putStatus(ResourceKey key, long generation, JsonNode given) {
    JsonNode status = normalize(given);
    StoredResource current = resources.get(key);
    if (current != null
        && current.generation() == generation
        && !current.document().path("status").equals(status)) {
      save(current.withStatus(status));
    }
  }

  public synchronized Optional<StoredResource> find(ResourceKey key) {
    return Optional.ofNullable(resources.get(key));
  }

  /** Returns all resources, sorted by key. */
  public synchronized List<StoredResource> list() {
    return List.copyOf(resources.values());
  }

  public synchronized void delete(ResourceKey key) {
    try {
      Files.deleteIfExists(file(key));
      resources.remove(key);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes a resource and caches its reparsed form, so that comparisons give the same result before
   * and after a restart.
   */
  private void save(StoredResource resource) {
    try {
      String text = json.writeValueAsString(resource);
      DataDirectory.writeAtomically(file(resource.key()), text, "rw-r--r--");
      resources.put(resource.key(), json.readValue(text, StoredResource.class));
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "Cannot store " + resource.key() + ": " + e.getMessage(),
          "Run ./weir doctor to check the data directory.",
          e);
    }
  }

  /**
   * Normalizes a JSON tree by serializing and reparsing it, so that it equals the same tree read
   * from disk. Jackson parses small numbers as ints, and an int node never equals a long node.
   */
  private JsonNode normalize(JsonNode given) {
    return InternalJson.readTree(json, InternalJson.write(json, given));
  }

  private Path file(ResourceKey key) {
    return folder.resolve(
        key.kind() + "." + encode(key.namespace()) + "." + encode(key.name()) + ".json");
  }

  private static String encode(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8);
  }
}
