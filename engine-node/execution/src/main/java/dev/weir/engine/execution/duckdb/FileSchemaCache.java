package dev.weir.engine.execution.duckdb;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.types.SqlTypeNames;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether data files match their table's current schema. Matching files can be scanned
 * without a column mapping. This matters because DuckDB uses file statistics for planning only in
 * scans without a mapping: on the flights example table, GROUP BY is then a quarter faster and MAX
 * nearly free. File schemas are immutable, so each is read once and cached. Thread-safe.
 */
final class FileSchemaCache {
  /**
   * Maximum number of files to inspect for one scan. Larger scans always use a column mapping,
   * because inspecting every file would cost more than it saves.
   */
  private static final int FILES_MAX = 64;

  private static final String COLUMNS =
      "SELECT name, field_id, duckdb_type, num_children FROM parquet_schema(?)";

  /** A column of a file, with its Iceberg field ID. */
  private record Column(int id, String name, String type) {}

  private final DuckEngine engine;
  private final Cache<String, Set<Column>> schemas;

  /**
   * Creates the cache.
   *
   * @param filesMax maximum number of cached file schemas
   */
  FileSchemaCache(DuckEngine engine, int filesMax) {
    this.engine = engine;
    this.schemas = Caffeine.newBuilder().maximumSize(filesMax).build();
  }

  /** Returns whether every file has all of the table's columns with the same ID, name and type. */
  boolean allMatch(ResolvedTable table, List<String> paths) {
    if (paths.size() > FILES_MAX) {
      return false;
    }
    Set<Column> expected = new HashSet<>();
    for (NestedField field : table.schema().columns()) {
      expected.add(new Column(field.fieldId(), field.name(), SqlTypeNames.of(field.type())));
    }
    return paths.stream()
        .allMatch(
            path -> {
              Set<Column> columns = schemas.get(path, this::read);
              return columns != null && columns.containsAll(expected);
            });
  }

  /**
   * Reads a file's columns. Returns an empty set if any column is nested, or null if the file
   * cannot be read.
   */
  private @Nullable Set<Column> read(String path) {
    try {
      DuckDBConnection connection = engine.borrow();
      boolean usable = false;
      try (PreparedStatement statement = connection.prepareStatement(COLUMNS)) {
        statement.setString(1, path);
        Set<Column> columns = new HashSet<>(columns(statement));
        usable = true;
        return columns;
      } finally {
        engine.release(connection, usable);
      }
    } catch (SQLException e) {
      // The scan will hit the same failure and report it with more context.
      return null;
    }
  }

  private static List<Column> columns(PreparedStatement statement) throws SQLException {
    List<Column> columns = new ArrayList<>();
    try (ResultSet result = statement.executeQuery()) {
      result.next(); // skip the schema's root element
      while (result.next()) {
        boolean nested = result.getInt("num_children") > 0;
        if (nested) {
          return List.of();
        }
        columns.add(
            new Column(
                result.getInt("field_id"),
                result.getString("name"),
                result.getString("duckdb_type")));
      }
    }
    return columns;
  }
}
