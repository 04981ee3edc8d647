package dev.weir.meta.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SnapshotParser;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

class MetadataCacheTest {
  private static final String SNAPSHOT =
      """
      {"snapshot-id": %1$d, "sequence-number": %1$d, "timestamp-ms": 1, "manifest-list": "list.avro"}""";

  private final InMemoryFileIO io = new InMemoryFileIO();

  @Test
  void shouldRetainFewerTablesTheLongerTheirHistoriesAre() {
    assertThat(countRetained(20, 1)).isEqualTo(20);
    assertThat(countRetained(20, 100)).isBetween(1L, 5L);
  }

  private long countRetained(int tables, int snapshots) {
    MetadataCache cache = new MetadataCache(io, 1 << 20);
    List<TableMetadata> loaded =
        IntStream.range(0, tables)
            .mapToObj(i -> cache.load(write("t" + i + "-" + snapshots, snapshots)))
            .toList();
    return loaded.stream()
        .filter(table -> cache.load(table.metadataFileLocation()) == table)
        .count();
  }

  private String write(String location, int snapshots) {
    Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    TableMetadata.Builder table =
        TableMetadata.buildFrom(
            TableMetadata.newTableMetadata(
                schema, PartitionSpec.unpartitioned(), location, Map.of()));
    IntStream.rangeClosed(1, snapshots)
        .forEach(id -> table.addSnapshot(SnapshotParser.fromJson(SNAPSHOT.formatted(id))));
    String file = location + "/metadata/v1.metadata.json";
    TableMetadataParser.write(table.build(), io.newOutputFile(file));
    return file;
  }
}
