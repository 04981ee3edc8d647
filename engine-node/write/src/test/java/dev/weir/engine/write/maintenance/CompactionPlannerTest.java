package dev.weir.engine.write.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.BaseFileScanTask;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.ResidualEvaluator;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

class CompactionPlannerTest {
  private static final Types.NestedField ID =
      Types.NestedField.required(1, "id", Types.LongType.get());
  private static final TableLayout LAYOUT =
      new TableLayout(
          new Schema(ID),
          PartitionSpec.unpartitioned(),
          List.of("id"),
          List.of("id"),
          100,
          10,
          "V2");

  private static FileScanTask file(String name, long bytes, long least, DeleteFile... deletes) {
    DataFile file =
        DataFiles.builder(PartitionSpec.unpartitioned())
            .withPath(name + ".parquet")
            .withFileSizeInBytes(bytes)
            .withMetrics(
                new Metrics(
                    1L,
                    null,
                    null,
                    null,
                    null,
                    Map.of(1, Conversions.toByteBuffer(ID.type(), least)),
                    null))
            .build();
    PartitionSpec spec = PartitionSpec.unpartitioned();
    return new BaseFileScanTask(
        file,
        deletes,
        SchemaParser.toJson(LAYOUT.schema()),
        PartitionSpecParser.toJson(spec),
        ResidualEvaluator.unpartitioned(Expressions.alwaysTrue()));
  }

  private static DeleteFile deletes() {
    return FileMetadata.deleteFileBuilder(PartitionSpec.unpartitioned())
        .ofPositionDeletes()
        .withPath("deletes.parquet")
        .withFileSizeInBytes(10)
        .withRecordCount(1)
        .build();
  }

  private static List<List<String>> groups(FileScanTask... files) {
    return CompactionPlanner.groups(List.of(files), Set.of(), LAYOUT).stream()
        .map(group -> group.stream().map(file -> file.file().location().substring(0, 1)).toList())
        .toList();
  }

  @Test
  void shouldGroupAdjacentKeysUpToTheTargetSize() {
    assertThat(groups(file("a", 40, 9), file("b", 40, 1), file("c", 40, 5), file("d", 40, 7)))
        .containsExactly(List.of("b", "c"), List.of("d", "a"));
  }

  @Test
  void shouldSkipLargeFilesAndSingleSmallFiles() {
    assertThat(groups()).isEmpty();
    assertThat(groups(file("a", 10, 1))).isEmpty();
    assertThat(groups(file("a", 75, 1), file("b", 500, 2), file("c", 10, 3))).isEmpty();
  }

  @Test
  void shouldSelectFilesWithDeletesRegardlessOfSize() {
    assertThat(groups(file("a", 500, 1, deletes()), file("b", 10, 2), file("c", 10, 3)))
        .containsExactly(List.of("a"), List.of("b", "c"));
  }
}
