package dev.weir.engine.execution.scan;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.planner.FileRead;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Schema;
import org.apache.iceberg.deletes.Deletes;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.IOUtil;
import org.apache.iceberg.io.SeekableInputStream;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Converts position deletes, deletion vectors and equality deletes to row numbers. Thread-safe.
 *
 * @param io reads deletion vectors
 */
record DeleteFileReader(DuckEngine engine, DataFileLocator locator, FileIO io) {
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);

  /** Returns the zero-based numbers of a data file's deleted rows. */
  PositionDeleteIndex read(ResolvedTable table, DataFile file, List<DeleteFile> deletes)
      throws SQLException, IOException {
    List<FileRead> reads = new ArrayList<>();
    for (DeleteFile delete : deletes) {
      if (delete.format() != FileFormat.PUFFIN) {
        requireParquet(table, delete);
        reads.add(FileRead.all(delete));
      }
    }
    Map<List<Integer>, List<DeleteFile>> byKey = equalityDeletes(deletes);
    byKey.keySet().forEach(key -> reads.add(new FileRead(file, Set.copyOf(key))));
    try (DataFileLocator.Lease ignored = locator.lease(reads, Instant.now().plus(FETCH_TIMEOUT))) {
      List<String> names =
          byKey.isEmpty()
              ? null
              : ParquetNames.ofFileWithoutIds(Path.of(locator.pathOf(file.location())));
      List<String> queries = new ArrayList<>();
      byKey.forEach(
          (key, equal) -> queries.add(equalityDeleteQuery(table, file, names, key, equal)));
      List<String> positions =
          deletes.stream()
              .filter(delete -> delete.content() == FileContent.POSITION_DELETES)
              .filter(delete -> delete.format() == FileFormat.PARQUET)
              .map(delete -> locator.pathOf(delete.location()))
              .toList();
      if (!positions.isEmpty()) {
        queries.add(
            "SELECT pos FROM read_parquet("
                + SqlText.strings(positions)
                + ", hive_partitioning = false) WHERE file_path = "
                + SqlText.string(ForeignLocations.originalOf(file.location())));
      }
      return union(queries, vectors(table, deletes), file.recordCount());
    }
  }

  private static void requireParquet(ResolvedTable table, DeleteFile delete) {
    if (delete.format() != FileFormat.PARQUET) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "table "
              + table.name()
              + " has delete files in the unsupported format "
              + delete.format(),
          "Weir reads only Parquet delete files and deletion vectors. Compact the table"
              + " with the engine that wrote the deletes.");
    }
  }

  /** Groups the equality delete files by their equality field IDs. */
  private static Map<List<Integer>, List<DeleteFile>> equalityDeletes(List<DeleteFile> deletes) {
    return deletes.stream()
        .filter(delete -> delete.content() == FileContent.EQUALITY_DELETES)
        .collect(
            Collectors.groupingBy(
                DeleteFile::equalityFieldIds,
                () -> new TreeMap<>(Comparator.comparing(List::toString)),
                Collectors.toList()));
  }

  /**
   * Returns a query for the numbers of the rows that match an equality delete.
   *
   * @param names the data file's column names if it lacks field IDs; otherwise null
   */
  private String equalityDeleteQuery(
      ResolvedTable table,
      DataFile file,
      @Nullable List<String> names,
      List<Integer> key,
      List<DeleteFile> deletes) {
    List<NestedField> fields = key.stream().map(id -> column(table, id)).toList();
    String mapping = ", schema = " + FieldMapping.of(fields, DeleteFileReader::keyName);
    String plain = ManifestFacts.CAN_HAVE_NAN + ", hive_partitioning = false)";
    String rows =
        fields.stream()
                .map(field -> keyValue(table, file, names, field))
                .collect(
                    Collectors.joining(", ", "(SELECT file_row_number, ", " FROM read_parquet("))
            + SqlText.string(locator.pathOf(file.location()))
            + (names == null ? mapping : "")
            + plain
            + ")";
    List<String> paths = deletes.stream().map(delete -> locator.pathOf(delete.location())).toList();
    return "SELECT d.file_row_number FROM "
        + rows
        + " AS d SEMI JOIN read_parquet("
        + SqlText.strings(paths)
        + mapping
        + plain
        + " AS e ON "
        + fields.stream()
            .map(DeleteFileReader::keyName)
            .map(name -> "d." + name + " IS NOT DISTINCT FROM e." + name)
            .collect(Collectors.joining(" AND "));
  }

  private static String keyName(NestedField field) {
    return "k" + field.fieldId();
  }

  /**
   * Returns the SQL expression that reads an equality delete column from a data file. Handles data
   * files that do not contain the column.
   */
  private static String keyValue(
      ResolvedTable table, DataFile file, @Nullable List<String> names, NestedField field) {
    String value = ManifestFacts.partitionValue(table, file, field);
    if (value == null && names == null) {
      return keyName(field);
    }
    if (value == null) {
      String name =
          ParquetNames.find(table, field, ParquetNames.mapping(table).find(field.fieldId()), names);
      value = name == null ? FieldMapping.initialDefault(field) : SqlText.name(name);
    }
    return "CAST(" + value + " AS " + SqlTypeNames.of(field.type()) + ") AS " + keyName(field);
  }

  /** Finds an equality delete column, which may since have been dropped from the table. */
  private static NestedField column(ResolvedTable table, int id) {
    List<Schema> schemas = new ArrayList<>(List.of(table.schema()));
    schemas.addAll(table.metadata().schemas().reversed());
    return schemas.stream()
        .flatMap(schema -> schema.columns().stream())
        .filter(field -> field.fieldId() == id)
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.STATEMENT_NOT_SUPPORTED,
                    "table "
                        + table.name()
                        + " has equality deletes on a nested field, which is not supported",
                    "Compact the table with the engine that wrote the deletes."));
  }

  private List<PositionDeleteIndex> vectors(ResolvedTable table, List<DeleteFile> deletes)
      throws IOException {
    List<PositionDeleteIndex> vectors = new ArrayList<>();
    for (DeleteFile delete : deletes) {
      if (delete.format() == FileFormat.PUFFIN) {
        vectors.add(PositionDeleteIndex.deserialize(readVector(table, delete), delete));
      }
    }
    return vectors;
  }

  private byte[] readVector(ResolvedTable table, DeleteFile delete) throws IOException {
    int length = Math.toIntExact(delete.contentSizeInBytes());
    if (table.foreign() != null) {
      String location = ForeignLocations.originalOf(delete.location());
      return table.foreign().storage().readRange(location, delete.contentOffset(), length);
    }
    byte[] bytes = new byte[length];
    try (SeekableInputStream in = io.newInputFile(delete.location()).newStream()) {
      in.seek(delete.contentOffset());
      IOUtil.readFully(in, bytes, 0, length);
    }
    return bytes;
  }

  private PositionDeleteIndex union(
      List<String> queries, List<PositionDeleteIndex> vectors, long rowCount) throws SQLException {
    PositionDeleteIndex all = Deletes.toPositionIndex(CloseableIterable.<Long>empty());
    LongConsumer delete =
        position -> {
          if (position >= 0 && position < rowCount) {
            all.delete(position);
          }
        };
    vectors.forEach(vector -> vector.forEach(delete));
    if (!queries.isEmpty()) {
      readPositions(String.join(" UNION ALL ", queries), delete);
    }
    return all;
  }

  private void readPositions(String query, LongConsumer action) throws SQLException {
    try (DuckDBConnection connection = engine.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        long position = rows.getLong(1);
        if (!rows.wasNull()) {
          action.accept(position);
        }
      }
    }
  }
}
