package dev.weir.storage.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.avro.generic.GenericRecord;

/**
 * Makes tables and views readable again after their store was copied, renamed or restored
 * elsewhere. Iceberg metadata refers to files by absolute location and clients read it directly, so
 * the files themselves must be rewritten. Each is replaced in place, after the files it references,
 * so an interrupted run can simply be repeated. Thread-safe.
 */
public final class TableRelocator {
  private static final ObjectMapper JSON = JsonMappers.EXACT_DECIMALS;

  private final ObjectStore store;
  private final LocationRelocator locations;
  private final ManifestEntryRelocator deletes;
  private final Map<String, Long> manifests = new ConcurrentHashMap<>();

  /**
   * @param folder the key prefix of all tables, without leading or trailing slash
   * @param positions rewrites the delete files that need a Parquet reader
   */
  public TableRelocator(ObjectStore store, String folder, PositionDeletes positions) {
    this.store = store;
    this.locations = new LocationRelocator(store, folder);
    this.deletes = new ManifestEntryRelocator(store, locations, positions);
  }

  /** Rewrites position delete files, whose rows contain data file locations. */
  @FunctionalInterface
  public interface PositionDeletes {
    /**
     * Rewrites a Parquet file in place.
     *
     * @param relocated maps a data file's location to its current location
     * @return the file's resulting size
     */
    long rewrite(String key, UnaryOperator<String> relocated) throws IOException;
  }

  /** Returns whether the metadata location is under the store's current root. */
  public boolean isCurrent(String metadataLocation) {
    return locations.isCurrent(metadataLocation);
  }

  /**
   * Relocates every location in the files of a table or view.
   *
   * @param metadataLocation the former location of its current metadata file
   * @return the new location of that metadata file
   * @throws NoSuchFileException if the metadata file is not in the store
   */
  public String relocate(String metadataLocation) throws IOException {
    String relocated = locations.relocate(metadataLocation);
    if (!locations.isCurrent(relocated)) {
      throw new NoSuchFileException(metadataLocation);
    }
    try {
      JsonNode metadata = read(store.keyOf(relocated));
      List<String> lists = new ArrayList<>();
      for (JsonNode snapshot : metadata.path("snapshots")) {
        if (snapshot.has("manifest-list")) {
          lists.add(snapshot.path("manifest-list").asText());
        }
        snapshot.path("manifests").forEach(manifest -> relocateManifest(manifest.asText(), 0));
      }
      lists.parallelStream().forEach(this::relocateManifestList);
      for (JsonNode former : metadata.path("metadata-log")) {
        relocateMetadata(store.keyOf(locations.relocate(former.path("metadata-file").asText())));
      }
      relocateMetadata(store.keyOf(relocated));
      return relocated;
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void relocateManifestList(String location) {
    unlessMissing(
        location, 0, key -> AvroRewriter.rewrite(store, key, this::relocateManifestListEntry));
  }

  private boolean relocateManifestListEntry(GenericRecord listed) {
    String before = listed.get("manifest_path").toString();
    String relocated = locations.relocate(before);
    long lengthBefore = (long) listed.get("manifest_length");
    long length = relocateManifest(before, lengthBefore);
    boolean changed = !relocated.equals(before) || length != lengthBefore;
    listed.put("manifest_path", relocated);
    listed.put("manifest_length", length);
    return changed;
  }

  private long relocateManifest(String location, long length) {
    return manifests.computeIfAbsent(
        locations.relocate(location),
        relocated ->
            unlessMissing(
                relocated,
                length,
                key -> AvroRewriter.rewrite(store, key, deletes::relocateEntry)));
  }

  /** Rewrites an object and returns its resulting size. */
  private interface Step {
    long run(String key) throws IOException;
  }

  /**
   * Runs a step that rewrites an object and returns its new size. A missing object is ignored, so
   * that one damaged snapshot does not prevent the others from being relocated.
   *
   * @param size the object's recorded size, returned if the object is missing
   */
  private long unlessMissing(String location, long size, Step step) {
    try {
      return step.run(store.keyOf(locations.relocate(location)));
    } catch (NoSuchFileException | IllegalArgumentException missing) {
      return size;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void relocateMetadata(String key) throws IOException {
    try {
      JsonNode metadata = read(key);
      if (replace(metadata)) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = isZipped(key) ? new GZIPOutputStream(bytes) : bytes) {
          JSON.writeValue(out, metadata);
        }
        store.put(key, bytes.toByteArray(), PutCondition.NONE);
      }
    } catch (NoSuchFileException removed) {
      // Old metadata files may have been deleted while still listed in the metadata log.
      return;
    }
  }

  private JsonNode read(String key) throws IOException {
    try (InputStream in = store.open(key, 0);
        InputStream plain = isZipped(key) ? new GZIPInputStream(in) : in) {
      return JSON.readTree(plain);
    }
  }

  private static boolean isZipped(String key) {
    return key.endsWith(".gz.metadata.json") || key.endsWith(".metadata.json.gz");
  }

  /**
   * Updates every string in the metadata JSON that is a file location. All fields are checked,
   * because each Iceberg format version adds new location fields.
   */
  private boolean replace(JsonNode node) {
    boolean changed = false;
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        changed |= replace(field.getValue(), field::setValue);
      }
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        int at = i;
        changed |= replace(array.get(i), text -> array.set(at, text));
      }
    }
    return changed;
  }

  private interface Setter {
    Object put(JsonNode text);
  }

  private boolean replace(JsonNode value, Setter setter) {
    if (!value.isTextual()) {
      return replace(value);
    }
    String relocated = locations.relocate(value.asText());
    if (relocated.equals(value.asText())) {
      return false;
    }
    setter.put(TextNode.valueOf(relocated));
    return true;
  }
}
