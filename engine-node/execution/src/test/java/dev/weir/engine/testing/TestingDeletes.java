package dev.weir.engine.testing;

import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.ContentFileUtil;

/** Deletes rows as merge-on-read engines do, without rewriting data files. Not thread-safe. */
public final class TestingDeletes {
  private final TestingIcebergWarehouse warehouse;
  private final Path scratch;

  public TestingDeletes(TestingIcebergWarehouse warehouse, Path scratch) {
    this.warehouse = warehouse;
    this.scratch = scratch;
  }

  private Table table(String name) {
    return warehouse.meta().catalog().loadTable(TestingIcebergWarehouse.id(name));
  }

  /** Upgrades the table's format so that it uses deletion vectors instead of position deletes. */
  public void upgrade(String name) {
    table(name).updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
  }

  /** Returns the ID of the current snapshot. */
  public long snapshot(String name) {
    return table(name).currentSnapshot().snapshotId();
  }

  /** Deletes rows with a position delete file. */
  public void byPosition(String name, DataFile file, List<Long> rows) {
    byPositionOf(name, name, file, rows);
  }

  /** Deletes rows with a position delete file that is located in another table's directory. */
  public void byPositionOf(String folder, String name, DataFile file, List<Long> rows) {
    String values =
        rows.stream()
            .map(row -> "('" + file.location() + "', " + row + "::BIGINT)")
            .collect(Collectors.joining(", ", "VALUES ", ""));
    Table table = table(name);
    String location =
        write(
            table(folder),
            "SELECT * FROM (" + values + ") AS t(file_path, pos)",
            "{file_path: 2147483546, pos: 2147483545}");
    table.newRowDelta().addDeletes(built(table, location, rows.size(), null)).commit();
  }

  /**
   * Deletes rows with an equality delete file whose values follow the order of {@code columns},
   * optionally in a partition such as {@code a=1}.
   */
  public void byValue(String name, List<Integer> columns, String rows, String... partition) {
    Table table = table(name);
    List<NestedField> fields = columns.stream().map(table.schema()::findField).toList();
    String names = fields.stream().map(NestedField::name).collect(Collectors.joining(", "));
    String location =
        write(
            table,
            "SELECT * FROM (" + rows + ") AS t(" + names + ")",
            fields.stream()
                .map(field -> field.name() + ": " + field.fieldId())
                .collect(Collectors.joining(", ", "{", "}")));
    FileMetadata.Builder builder = FileMetadata.deleteFileBuilder(table.spec());
    if (partition.length > 0) {
      builder.withPartitionPath(String.join("/", partition));
    }
    table.newRowDelta().addDeletes(built(builder, location, 1, columns)).commit();
  }

  /** Deletes one BIGINT value with an equality delete file that has bounds, as Flink writes it. */
  public void byBoundedValue(String name, int column, long value) {
    Table table = table(name);
    String field = table.schema().findColumnName(column);
    String location =
        write(table, "SELECT " + value + "::BIGINT AS " + field, "{" + field + ": " + column + "}");
    Map<Integer, ByteBuffer> bounds =
        Map.of(column, Conversions.toByteBuffer(Types.LongType.get(), value));
    Metrics metrics =
        new Metrics(1L, null, Map.of(column, 1L), Map.of(column, 0L), null, bounds, bounds);
    FileMetadata.Builder builder =
        FileMetadata.deleteFileBuilder(table.spec()).withMetrics(metrics);
    table.newRowDelta().addDeletes(built(builder, location, 1, List.of(column))).commit();
  }

  private DeleteFile built(Table table, String location, long rows, List<Integer> columns) {
    return built(FileMetadata.deleteFileBuilder(table.spec()), location, rows, columns);
  }

  private DeleteFile built(
      FileMetadata.Builder builder, String location, long rows, List<Integer> columns) {
    if (columns == null) {
      builder.ofPositionDeletes();
    } else {
      builder.ofEqualityDeletes(columns.stream().mapToInt(Integer::intValue).toArray());
    }
    try {
      return builder
          .withPath(location)
          .withFormat(FileFormat.PARQUET)
          .withFileSizeInBytes(
              warehouse.store().head(warehouse.store().keyOf(location)).orElseThrow().size())
          .withRecordCount(rows)
          .build();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private String write(Table table, String sql, String ids) {
    String location = table.location() + "/data/" + UUID.randomUUID() + "-deletes.parquet";
    Path path = scratch.resolve(UUID.randomUUID() + ".parquet").toAbsolutePath();
    try (var duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute(
          "COPY (" + sql + ") TO '" + path + "' (FORMAT parquet, FIELD_IDS " + ids + ")");
      warehouse.store().moveFile(warehouse.store().keyOf(location), path, PutCondition.NONE);
      Files.deleteIfExists(path);
      return location;
    } catch (SQLException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Deletes rows with a deletion vector, replacing the file's previous vector. */
  public void byVector(String name, DataFile file, List<Long> rows) {
    Table table = table(name);
    List<Long> all = new ArrayList<>(rows);
    String location = table.location() + "/data/" + UUID.randomUUID() + ".puffin";
    RowDelta change =
        table.newRowDelta().validateFromSnapshot(table.currentSnapshot().snapshotId());
    BaseDVFileWriter writer =
        new BaseDVFileWriter(() -> warehouse.io().newOutputFile(location), path -> null);
    try (writer;
        CloseableIterable<FileScanTask> tasks = table.newScan().planFiles()) {
      for (FileScanTask task : tasks) {
        for (DeleteFile former : task.deletes()) {
          if (ContentFileUtil.isDV(former) && former.referencedDataFile().equals(file.location())) {
            positions(former).forEach(all::add);
            change.removeDeletes(former);
          }
        }
      }
      all.forEach(row -> writer.delete(file.location(), row, table.spec(), null));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    writer.result().deleteFiles().forEach(change::addDeletes);
    change.commit();
  }

  private PositionDeleteIndex positions(DeleteFile vector) throws IOException {
    try (InputStream in = warehouse.io().newInputFile(vector.location()).newStream()) {
      in.skipNBytes(vector.contentOffset());
      return PositionDeleteIndex.deserialize(
          in.readNBytes(vector.contentSizeInBytes().intValue()), vector);
    }
  }
}
