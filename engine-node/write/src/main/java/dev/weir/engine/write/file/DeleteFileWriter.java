package dev.weir.engine.write.file;

import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/**
 * Writes the delete file for one data file: position deletes in format version 2, or a deletion
 * vector in later versions.
 */
public final class DeleteFileWriter {
  /**
   * Maximum number of position delete files per data file. Readers open each of them, whereas
   * merging them writes every earlier position again.
   */
  public static final int DELETE_FILES_MAX = 8;

  private static final int VECTOR_FORMAT_VERSION = 3;

  private static final TableLayout POSITION_DELETES =
      new TableLayout(
          new Schema(MetadataColumns.DELETE_FILE_PATH, MetadataColumns.DELETE_FILE_POS),
          PartitionSpec.unpartitioned(),
          List.of(),
          List.of("pos"),
          Long.MAX_VALUE / 2,
          TableLayout.ROW_GROUP_ROWS_DEFAULT * 8,
          "V1");

  private DeleteFileWriter() {}

  /**
   * Writes a delete file to the table's location.
   *
   * @param positions a query for the positions of live rows of the file
   */
  static FileChanges write(WriteScope scope, LiveFile file, String positions)
      throws InterruptedException {
    boolean vector = TableUtil.formatVersion(scope.table()) >= VECTOR_FORMAT_VERSION;
    // A deletion vector hides all other position deletes of its data file, so it must include them.
    boolean merge = vector || file.ownDeletes().size() >= DELETE_FILES_MAX;
    String all = merge ? positions + " UNION ALL " + scope.deletedPositions(file) : positions;
    DeleteFile written =
        scope.sql(
            connection ->
                vector
                    ? writeVector(scope, connection, file.file(), all)
                    : writePositions(scope, connection, file.file(), all));
    return new FileChanges(
        List.of(), List.of(written), List.of(), merge ? file.ownDeletes() : List.of());
  }

  private static DeleteFile writePositions(
      WriteScope scope, DuckDBConnection connection, DataFile data, String positions)
      throws SQLException, IOException, InterruptedException {
    String rows =
        "SELECT %s AS file_path, pos FROM (%s) AS weir_positions(pos)"
            .formatted(SqlText.string(data.location()), positions);
    Path path = scope.work().newPath("deletes");
    FileStatistics.Statistics written =
        DataFileWriter.stage(
            scope.run(), connection, rows + " ORDER BY pos", POSITION_DELETES, path);
    String location = scope.writer().publisher().newDeleteLocation(scope, data, FileFormat.PARQUET);
    scope.writer().publisher().move(path, location);
    // Readers that predate referenced_data_file match the data file by these untruncated bounds.
    Map<Integer, ByteBuffer> bounds =
        Map.of(
            MetadataColumns.DELETE_FILE_PATH.fieldId(),
            Conversions.toByteBuffer(Types.StringType.get(), data.location()));
    return FileMetadata.deleteFileBuilder(scope.table().specs().get(data.specId()))
        .ofPositionDeletes()
        .withFormat(FileFormat.PARQUET)
        .withPath(location)
        .withPartition(data.partition())
        .withFileSizeInBytes(written.bytes())
        .withMetrics(new Metrics(written.rows(), null, null, null, null, bounds, bounds))
        .withReferencedDataFile(data.location())
        .build();
  }

  // The other constructor chooses the location itself, which the journal must have in advance.
  @SuppressWarnings("deprecation")
  private static DeleteFile writeVector(
      WriteScope scope, DuckDBConnection connection, DataFile data, String positions)
      throws SQLException, IOException, InterruptedException {
    Table table = scope.table();
    PartitionSpec spec = table.specs().get(data.specId());
    String location = scope.writer().publisher().newDeleteLocation(scope, data, FileFormat.PUFFIN);
    BaseDVFileWriter vector =
        new BaseDVFileWriter(() -> table.io().newOutputFile(location), path -> null);
    scope
        .run()
        .query(
            connection,
            positions,
            rows -> {
              while (rows.next()) {
                vector.delete(data.location(), rows.getLong(1), spec, data.partition());
              }
              return true;
            });
    // Closing creates the file, so a failure above leaves nothing behind.
    vector.close();
    return vector.result().deleteFiles().getFirst();
  }
}
