package dev.weir.engine.execution.scan;

import com.github.benmanes.caffeine.cache.Cache;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.scan.FileLayout.Column;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether data files can be scanned without a column mapping. This matters because
 * DuckDB uses file statistics for planning only in scans without a mapping: on the flights example
 * table, GROUP BY is then a quarter faster and MAX nearly free. File schemas are immutable, so each
 * is read once and cached. Thread-safe.
 */
final class FileSchemaCache {
  /**
   * Maximum number of files to inspect for one scan. Larger scans always use a column mapping,
   * because inspecting every file would cost more than it saves.
   */
  static final int FILES_MAX = 64;

  private static final String COLUMNS =
      "SELECT name, field_id, duckdb_type, num_children FROM parquet_schema(?)";

  private final DuckEngine engine;
  private final Cache<String, FileLayout> schemas;

  /**
   * Creates the cache.
   *
   * @param filesMax maximum number of cached file schemas
   */
  FileSchemaCache(DuckEngine engine, int filesMax) {
    this.engine = engine;
    this.schemas = FooterCache.perFile(filesMax);
  }

  /** Returns whether every file has all of the table's columns with the same ID, name and type. */
  boolean allMatch(ResolvedTable table, List<String> paths) {
    return paths.size() <= FILES_MAX
        && paths.stream()
            .map(path -> schemas.get(path, this::read))
            .allMatch(layout -> layout != null && layout.matches(table.schema().columns()));
  }

  /** Returns the layout of a file, or null if the file needs a column mapping. */
  @Nullable FileLayout findLayout(String path) {
    FileLayout layout = schemas.get(path, this::read);
    return layout != null && layout.isUnambiguous() ? layout : null;
  }

  /**
   * Reads a file's columns. Returns no columns if any is nested or lacks a field ID, or null if the
   * file cannot be read.
   */
  private @Nullable FileLayout read(String path) {
    try {
      DuckDBConnection connection = engine.borrow();
      boolean usable = false;
      try (PreparedStatement statement = connection.prepareStatement(COLUMNS)) {
        statement.setString(1, path);
        FileLayout layout = new FileLayout(columns(statement));
        usable = true;
        return layout;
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
        if (nested || result.getObject("field_id") == null) {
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
