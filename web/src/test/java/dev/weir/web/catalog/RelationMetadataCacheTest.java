package dev.weir.web.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.web.api.catalog.RelationType;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

class RelationMetadataCacheTest {
  @Test
  void shouldRetainOneVersionOfATable() throws Exception {
    try (InMemoryCatalog catalog = new InMemoryCatalog()) {
      catalog.initialize("weir", Map.of());
      catalog.createNamespace(Namespace.of("default"));
      Table table =
          catalog.createTable(
              TableIdentifier.of("default", "events"),
              new Schema(Types.NestedField.required(1, "id", Types.LongType.get())));
      RelationMetadataCache cache = new RelationMetadataCache(() -> catalog);
      VisibleRelation former = current(table);
      RelationMetadata first = cache.find(former).orElseThrow();

      table.updateProperties().set("comment", "changed").commit();
      RelationMetadata second = cache.find(current(table)).orElseThrow();

      assertThat(second.properties()).containsEntry("comment", "changed");
      assertThat(cache.find(current(table))).containsSame(second);
      assertThat(cache.find(former).orElseThrow()).isNotSameAs(first);
    }
  }

  private static VisibleRelation current(Table table) {
    return new VisibleRelation(
        "default",
        "events",
        RelationType.TABLE,
        table.uuid().toString(),
        TableUtil.metadataFileLocation(table),
        Policy.getDefaultInstance());
  }
}
