package dev.weir.storage.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.TableRelocator.PositionDeletes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.MetadataColumns;

/**
 * Updates the file locations in manifest entries after the store was moved. Also rewrites the
 * delete files that the entries reference, because these contain data file locations too: position
 * deletes in a column, and deletion vectors in the footer of their Puffin file. Thread-safe.
 */
final class ManifestEntryRelocator {
  private static final String DATA_FILE_OF_VECTOR = "referenced-data-file";

  /** Size of the fields after a Puffin footer's payload: its length, the flags and {@code PFA1}. */
  private static final int FOOTER_TRAILER_BYTES = 12;

  private static final int MAGIC_BYTES = 4;

  private final ObjectMapper json = JsonMappers.STRICT;
  private final ObjectStore store;
  private final LocationRelocator locations;
  private final PositionDeletes positions;
  private final Map<String, Long> files = new ConcurrentHashMap<>();

  ManifestEntryRelocator(
      ObjectStore store, LocationRelocator locations, PositionDeletes positions) {
    this.store = store;
    this.locations = locations;
    this.positions = positions;
  }

  /**
   * Updates the locations in a manifest entry. If the entry refers to a delete file, that file is
   * rewritten first. Returns whether the entry changed.
   */
  boolean relocateEntry(GenericRecord entry) {
    GenericRecord file = (GenericRecord) entry.get("data_file");
    boolean changed = replace(file, "file_path") | replace(file, "referenced_data_file");
    boolean byPosition =
        file.hasField("content")
            && file.get("content") instanceof Integer content
            && content == FileContent.POSITION_DELETES.id();
    if (byPosition) {
      changed |= replaceBounds(file, "lower_bounds") | replaceBounds(file, "upper_bounds");
      long before = (long) file.get("file_size_in_bytes");
      long size =
          files.computeIfAbsent(
              file.get("file_path").toString(),
              location -> relocateFile(location, file.get("file_format").toString(), before));
      file.put("file_size_in_bytes", size);
      changed |= size != before;
    }
    return changed;
  }

  private boolean replace(GenericRecord file, String field) {
    if (!file.hasField(field) || file.get(field) == null) {
      return false;
    }
    String before = file.get(field).toString();
    String relocated = locations.relocate(before);
    file.put(field, relocated);
    return !relocated.equals(before);
  }

  /**
   * Updates the lower or upper bound of a delete file's file path column to the new location. A
   * truncated bound cannot be updated and is dropped, so readers must then open the delete file.
   */
  private boolean replaceBounds(GenericRecord file, String field) {
    if (!file.hasField(field) || !(file.get(field) instanceof Collection<?> bounds)) {
      return false;
    }
    List<Object> retained = new ArrayList<>();
    boolean changed = false;
    for (Object each : bounds) {
      GenericRecord bound = (GenericRecord) each;
      if ((int) bound.get("key") == MetadataColumns.DELETE_FILE_PATH.fieldId()) {
        String before =
            StandardCharsets.UTF_8.decode(((ByteBuffer) bound.get("value")).duplicate()).toString();
        String relocated = locations.relocate(before);
        changed |= !relocated.equals(before) || !locations.isCurrent(relocated);
        if (!locations.isCurrent(relocated)) {
          continue;
        }
        bound.put("value", StandardCharsets.UTF_8.encode(relocated));
      }
      retained.add(bound);
    }
    if (changed) {
      file.put(
          field, new GenericData.Array<>(((GenericData.Array<?>) bounds).getSchema(), retained));
    }
    return changed;
  }

  private long relocateFile(String location, String format, long size) {
    try {
      String key = store.keyOf(location);
      return switch (format.toUpperCase(Locale.ROOT)) {
        case "PARQUET" -> positions.rewrite(key, locations::relocate);
        case "AVRO" -> AvroRewriter.rewrite(store, key, row -> replace(row, "file_path"));
        case "PUFFIN" -> rewriteVectors(key);
        // Delete files in other formats are left unchanged, because Weir does not read them.
        default -> size;
      };
    } catch (NoSuchFileException | IllegalArgumentException missing) {
      return size;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Updates the data file locations in a Puffin file of deletion vectors. Only the footer is
   * rewritten, because manifest entries hold offsets into the rest of the file.
   */
  private long rewriteVectors(String key) throws IOException {
    byte[] old;
    try (InputStream in = store.open(key, 0)) {
      old = in.readAllBytes();
    }
    ByteBuffer file = ByteBuffer.wrap(old).order(ByteOrder.LITTLE_ENDIAN);
    int end = old.length - FOOTER_TRAILER_BYTES;
    int length = file.getInt(end);
    boolean compressed = (file.get(end + Integer.BYTES) & 1) != 0;
    if (compressed) {
      throw new IOException(
          "the footer of " + key + " is compressed, which is not supported for deletion vectors");
    }
    JsonNode footer = json.readTree(old, end - length, length);
    boolean changed = false;
    for (JsonNode blob : footer.path("blobs")) {
      if (blob.path("properties") instanceof ObjectNode properties
          && properties.has(DATA_FILE_OF_VECTOR)) {
        String before = properties.path(DATA_FILE_OF_VECTOR).asText();
        String relocated = locations.relocate(before);
        properties.put(DATA_FILE_OF_VECTOR, relocated);
        changed |= !relocated.equals(before);
      }
    }
    if (!changed) {
      return old.length;
    }
    byte[] payload = json.writeValueAsBytes(footer);
    ByteBuffer rewritten =
        ByteBuffer.allocate(old.length - length + payload.length).order(ByteOrder.LITTLE_ENDIAN);
    rewritten
        .put(old, 0, end - length)
        .put(payload)
        .putInt(payload.length)
        .put(old, end + Integer.BYTES, Integer.BYTES + MAGIC_BYTES);
    return store.put(key, rewritten.array(), PutCondition.NONE).size();
  }
}
