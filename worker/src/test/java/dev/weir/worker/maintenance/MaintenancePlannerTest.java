package dev.weir.worker.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenancePlannerTest {
  @ParameterizedTest
  @CsvSource({"15, 1, false", "16, 1, true", "1, 49, false", "1, 50, true"})
  void shouldSelectATableWithManyDeleteFilesOrDeletedRows(int files, int rowsEach, boolean due) {
    InMemoryCatalog catalog = new InMemoryCatalog();
    catalog.initialize("test", Map.of());
    catalog.createNamespace(Namespace.of("default"));
    Table table =
        catalog.createTable(
            TableIdentifier.of("default", "t"),
            new Schema(Types.NestedField.required(1, "id", Types.LongType.get())));
    RowDelta change =
        table
            .newRowDelta()
            .addRows(
                DataFiles.builder(table.spec())
                    .withPath("rows.parquet")
                    .withFileSizeInBytes(1)
                    .withRecordCount(1_000)
                    .build());
    for (int i = 0; i < files; i++) {
      change.addDeletes(
          FileMetadata.deleteFileBuilder(table.spec())
              .ofPositionDeletes()
              .withPath(i + ".parquet")
              .withFileSizeInBytes(1)
              .withRecordCount(rowsEach)
              .build());
    }
    change.commit();

    assertThat(MaintenancePlanner.need(table, false, Instant.now()) > 0).isEqualTo(due);
    assertThat(MaintenancePlanner.need(table, true, Instant.now())).isZero();
  }
}
