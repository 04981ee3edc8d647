package dev.weir.client.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.table.TableSpec;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A setting of a table that may change while it has rows; files that are there stay as they are.
 * Pure.
 *
 * @param option as SQL calls it, quoted where that is needed
 * @param property of Iceberg; null for the description, which the catalog answers by itself
 * @param value wanted
 */
record TableSettings(String option, @Nullable String property, String value) {
  private static final long DAY_MILLIS = 86_400_000L;

  /**
   * Says that the table follows a resource, and whose descriptions the resource has: ids of
   * columns, 0 for the table. The web app lets nobody edit those, since they would be put back.
   */
  private static final String MANAGED = "weir.managed";

  /** Those of the WITH clause of a new table. */
  static List<TableSettings> of(TableSpec spec) {
    return List.of(
        new TableSettings(
            "target_file_size",
            "write.target-file-size-bytes",
            spec.targetFileSizeBytes().toString()),
        new TableSettings("row_group_rows", "weir.row-group-rows", spec.rowGroupRows().toString()),
        passedOn(
            "history.expire.max-snapshot-age-ms",
            Long.toString(spec.retention().snapshotDays() * DAY_MILLIS)),
        passedOn(
            "history.expire.min-snapshots-to-keep", spec.retention().snapshotsMin().toString()));
  }

  private static TableSettings passedOn(String property, String value) {
    return new TableSettings(SqlText.string(property), property, value);
  }

  /** Those that {@code stored} has otherwise. A description that is not wanted may be another's. */
  static List<TableSettings> changed(TableSpec spec, JsonNode stored) {
    List<TableSettings> changed =
        of(spec).stream()
            .filter(
                setting ->
                    !setting
                        .value()
                        .equals(stored.path("properties").path(setting.property()).asText(null)))
            .collect(Collectors.toList());
    String description = spec.description();
    if (description != null && !description.equals(stored.path("doc").asText(null))) {
      changed.add(new TableSettings("comment", null, description));
    }
    // A Warehouse of an older version has no such property.
    if (stored.has("docManaged")) {
      String managed = managed(spec, stored);
      if (!managed.equals(managed(stored))) {
        changed.add(passedOn(MANAGED, managed));
      }
    }
    return changed;
  }

  /** What lets people edit the descriptions of a table whose resource goes; none when they may. */
  static List<TableSettings> released(JsonNode stored) {
    return managed(stored).isEmpty() ? List.of() : List.of(passedOn(MANAGED, ""));
  }

  private static String managed(JsonNode stored) {
    return stored.path("properties").path(MANAGED).asText("");
  }

  private static String managed(TableSpec spec, JsonNode stored) {
    Stream<String> ofTable =
        spec.description() == null ? Stream.of("resource") : Stream.of("resource", "0");
    Stream<String> ofColumns =
        stored
            .path("columns")
            .valueStream()
            .filter(
                there ->
                    spec.columns().stream()
                        .anyMatch(
                            column ->
                                column.doc() != null
                                    && column.name().equalsIgnoreCase(there.path("name").asText())))
            .map(there -> there.path("id").asText());
    return Stream.concat(ofTable, ofColumns).collect(Collectors.joining(","));
  }

  /** {@code (option = 'value', …)}. */
  static String text(List<TableSettings> settings) {
    return settings.stream()
        .map(setting -> setting.option() + " = " + SqlText.string(setting.value()))
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
