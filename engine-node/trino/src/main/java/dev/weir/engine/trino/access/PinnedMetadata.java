package dev.weir.engine.trino.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.SnapshotPolicy;
import dev.weir.storage.iceberg.LocationGuard;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.JsonUtil;

/**
 * Builds the response to Trino's request to load a table: the metadata file that the query
 * resolved, without the snapshots, branches and tags that it did not resolve. A later commit,
 * rename or schema change therefore cannot affect the query.
 */
final class PinnedMetadata {
  private static final String NO_LOCATION = "none:///empty";

  private PinnedMetadata() {}

  static ObjectNode load(CatalogGrant.Table table, IcebergMetadataCache cache) {
    String location = table.location();
    TableMetadata stored = location == null ? emptyTable() : cache.table(location);
    ObjectNode metadata = toJson(stored);
    metadata.remove(List.of("current-snapshot-id", "snapshot-log", "metadata-log"));
    LocationGuard guard =
        new LocationGuard(table.name().table(), metadata.path("location").asText());
    metadata.withArrayProperty("snapshots").removeIf(snapshot -> !isResolved(table, snapshot));
    if (table.hidesDropped()) {
      hideDroppedColumns(stored, metadata);
    }
    if (table.current() == null && !metadata.path("snapshots").isEmpty()) {
      useSnapshotNames(stored, metadata);
    }
    for (String list : List.of("statistics", "partition-statistics")) {
      metadata
          .withArrayProperty(list)
          .removeIf(
              file ->
                  !isResolved(table, file)
                      || !guard.contains(file.path("statistics-path").asText()));
    }
    ObjectNode refs = metadata.putObject("refs");
    Long current = table.current();
    if (current != null) {
      metadata.put("current-snapshot-id", current);
      refs.putObject(SnapshotRef.MAIN_BRANCH).put("snapshot-id", current).put("type", "branch");
    }
    return metadata
        .objectNode()
        .put("metadata-location", location == null ? NO_LOCATION : location)
        .set("metadata", metadata);
  }

  /** Gives each snapshot a schema of its own, with which Trino then reads it. */
  private static void hideDroppedColumns(TableMetadata stored, ObjectNode metadata) {
    int schemaId = Collections.max(stored.schemasById().keySet());
    for (JsonNode snapshot : metadata.path("snapshots")) {
      Schema visible =
          SnapshotPolicy.withoutDropped(
              stored, stored.snapshot(snapshot.path("snapshot-id").asLong()));
      schemaId++;
      ObjectNode schema = JsonUtil.parse(SchemaParser.toJson(visible), ObjectNode.class::cast);
      metadata.withArrayProperty("schemas").add(schema.put("schema-id", schemaId));
      ((ObjectNode) snapshot).put("schema-id", schemaId);
    }
  }

  /**
   * Gives the current columns their names in the snapshot, for a query that reads only history.
   * Trino prunes files by binding the snapshot's names to the current schema, so a filter on a
   * renamed column would fail or apply to another column.
   */
  private static void useSnapshotNames(TableMetadata stored, ObjectNode metadata) {
    Map<Integer, JsonNode> schemas = new HashMap<>();
    metadata
        .path("schemas")
        .forEach(schema -> schemas.put(schema.path("schema-id").asInt(), schema));
    JsonNode read =
        schemas.get(metadata.at("/snapshots/0/schema-id").asInt(stored.currentSchemaId()));
    if (read == null) {
      return;
    }
    Types.StructType then = SchemaParser.fromJson(read).asStruct();
    ObjectNode renamed = Objects.requireNonNull(schemas.get(stored.currentSchemaId())).deepCopy();
    renameFields(renamed, then);
    int schemaId = Collections.max(schemas.keySet()) + 1;
    metadata
        .put("current-schema-id", schemaId)
        .withArrayProperty("schemas")
        .add(renamed.put("schema-id", schemaId));
  }

  private static void renameFields(JsonNode struct, Types.StructType then) {
    for (JsonNode field : struct.path("fields")) {
      int id = field.path("id").asInt();
      Types.NestedField former = then.field(id);
      if (former != null) {
        ((ObjectNode) field).put("name", former.name());
        if (former.type().isStructType()) {
          renameFields(field.path("type"), former.type().asStructType());
        }
      } else if (then.caseInsensitiveField(field.path("name").asText()) != null) {
        ((ObjectNode) field).put("name", "weir_later_" + id);
      }
    }
  }

  /**
   * Finds a name for which Trino could prune files by another column. {@link #useSnapshotNames}
   * prevents that only if the query reads the table with a single schema.
   */
  static Optional<String> findAmbiguousName(Schema current, List<Schema> read) {
    if (read.stream().map(Schema::idToName).distinct().count() == 1) {
      return Optional.empty();
    }
    Map<String, Integer> ids = new HashMap<>();
    current.idToName().forEach((id, name) -> ids.put(name, id));
    for (Schema schema : read) {
      for (Map.Entry<Integer, String> field : schema.idToName().entrySet()) {
        Integer other = ids.putIfAbsent(field.getValue(), field.getKey());
        if (other != null && !other.equals(field.getKey())) {
          return Optional.of(field.getValue());
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isResolved(CatalogGrant.Table table, JsonNode entry) {
    return table.snapshots().contains(entry.path("snapshot-id").asLong());
  }

  private static TableMetadata emptyTable() {
    return TableMetadata.newTableMetadata(
        new Schema(Types.NestedField.optional(1, "c", Types.IntegerType.get())),
        PartitionSpec.unpartitioned(),
        NO_LOCATION,
        Map.of());
  }

  private static ObjectNode toJson(TableMetadata metadata) {
    return (ObjectNode)
        InternalJson.readTree(JsonMappers.STRICT, TableMetadataParser.toJson(metadata));
  }
}
