package dev.weir.meta.catalog;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.iceberg.MetadataUpdate;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotParser;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

class TableCommitterTest {
  @Test
  void shouldRemoveASnapshotOnlyTogetherWithItsReferences() {
    Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    Snapshot snapshot =
        SnapshotParser.fromJson(
            "{\"snapshot-id\":7,\"sequence-number\":1,\"timestamp-ms\":1,\"manifest-list\":\"list\"}");
    TableMetadata table =
        TableMetadata.buildFrom(
                TableMetadata.newTableMetadata(
                    schema, PartitionSpec.unpartitioned(), "file:///t", Map.of()))
            .setBranchSnapshot(snapshot, "main")
            .build();
    MetadataUpdate removal = new MetadataUpdate.RemoveSnapshots(7L);

    assertThatThrownBy(() -> TableCommitter.requireUnreferenced(table, List.of(removal)))
        .isInstanceOf(CommitFailedException.class)
        .hasMessageContaining("main refers to it");
    TableCommitter.requireUnreferenced(
        table, List.of(removal, new MetadataUpdate.RemoveSnapshotRef("main")));
  }

  @Test
  void shouldCheckTheLocationBeforeReadingManifests() {
    Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    Snapshot snapshot =
        SnapshotParser.fromJson(
            "{\"snapshot-id\":7,\"sequence-number\":1,\"timestamp-ms\":1,\"manifest-list\":\"file:///other/list\"}");
    TableMetadata table =
        TableMetadata.buildFrom(
                TableMetadata.newTableMetadata(
                    schema,
                    PartitionSpec.unpartitioned(),
                    "file:///other",
                    Map.of(TableProperties.DEFAULT_NAME_MAPPING, "[]")))
            .setBranchSnapshot(snapshot, "main")
            .build();

    assertThatThrownBy(
            () -> LocationRule.checkImports("file:///own", null, table, new InMemoryFileIO()))
        .hasMessageContaining("The location must be under file:///own");
  }
}
