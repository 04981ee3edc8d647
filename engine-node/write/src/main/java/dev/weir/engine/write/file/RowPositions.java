package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.FileRows;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.duckdb.DuckDBConnection;

/**
 * A set of rows, each identified by its data file and its position there. The positions stay in
 * staged Parquet files, so memory does not grow with their number. Immutable.
 *
 * @param files the rows of each data file, by location
 */
public record RowPositions(Map<String, Part> files) {
  public static final RowPositions NONE = new RowPositions(Map.of());

  /** The column for a data file's location; {@link FileRows#POSITION} is the other column. */
  static final String LOCATION = "weir_location";

  /**
   * The rows of one data file.
   *
   * @param path a staged file that lists them, possibly among rows of other data files
   */
  public record Part(Path path, long rows) {}

  /**
   * Stores the positions of a relation that has {@link #LOCATION} and {@link FileRows#POSITION}.
   */
  public static RowPositions of(WriteScope scope, DuckDBConnection connection, String relation)
      throws SQLException, InterruptedException {
    return stage(
        scope,
        connection,
        "SELECT %s, %s FROM %s".formatted(LOCATION, FileRows.POSITION, relation));
  }

  /** Stores the result of a query that returns {@link #LOCATION} and {@link FileRows#POSITION}. */
  static RowPositions stage(WriteScope scope, DuckDBConnection connection, String query)
      throws SQLException, InterruptedException {
    Path path =
        scope.stage(
            connection,
            // Locations have a long common prefix, which makes them slow to sort.
            "SELECT * FROM (%s) ORDER BY hash(%s), %s"
                .formatted(query, LOCATION, FileRows.POSITION));
    return scope
        .run()
        .query(
            connection,
            "SELECT "
                + LOCATION
                + ", count(*) FROM "
                + StoredFiles.writtenRelation(List.of(path))
                + " GROUP BY 1 ORDER BY 1",
            rows -> {
              Map<String, Part> files = new LinkedHashMap<>();
              while (rows.next()) {
                files.put(rows.getString(1), new Part(path, rows.getLong(2)));
              }
              return new RowPositions(files);
            });
  }

  public long rows() {
    return files.values().stream().mapToLong(Part::rows).sum();
  }

  public boolean isEmpty() {
    return files.isEmpty();
  }

  /** Returns the rows in the data files whose locations match. */
  RowPositions filter(Predicate<String> location) {
    Map<String, Part> matching = new LinkedHashMap<>(files);
    matching.keySet().removeIf(location.negate());
    return new RowPositions(matching);
  }

  /** Adds rows of other data files. */
  RowPositions plus(RowPositions other) {
    Map<String, Part> both = new LinkedHashMap<>(files);
    other.files.forEach(
        (location, part) -> {
          if (both.put(location, part) != null) {
            throw new IllegalArgumentException("both sets have rows of " + location);
          }
        });
    return new RowPositions(both);
  }

  /** Returns SQL for a relation with {@link #LOCATION} and {@link FileRows#POSITION}. */
  String relation() {
    if (files.isEmpty()) {
      return "(SELECT '' AS %s, 0 AS %s WHERE false)".formatted(LOCATION, FileRows.POSITION);
    }
    Map<Path, List<String>> byPath = new LinkedHashMap<>();
    files.forEach(
        (location, part) ->
            byPath
                .computeIfAbsent(part.path(), path -> new ArrayList<>())
                .add(SqlText.string(location)));
    return byPath.entrySet().stream()
        .map(
            each ->
                "SELECT * FROM %s WHERE %s IN (%s)"
                    .formatted(
                        StoredFiles.writtenRelation(List.of(each.getKey())),
                        LOCATION,
                        String.join(", ", each.getValue())))
        .collect(Collectors.joining(" UNION ALL ", "(", ")"));
  }

  /** Returns a query for the positions in one data file. */
  String positionsIn(String location) {
    return "SELECT %s FROM %s WHERE %s = %s"
        .formatted(
            FileRows.POSITION,
            StoredFiles.writtenRelation(
                List.of(Objects.requireNonNull(files.get(location)).path())),
            LOCATION,
            SqlText.string(location));
  }
}
