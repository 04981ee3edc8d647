package dev.weir.apply.table;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.table.RowRetention;
import dev.weir.crds.table.Streaming;
import dev.weir.crds.table.TableSpec;
import dev.weir.sql.SqlText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table setting that can be changed on a non-empty table. A change does not affect existing data
 * files.
 *
 * @param option the option name in SQL, quoted if necessary
 * @param property the Iceberg table property; null for the description, which the catalog reports
 *     separately
 * @param value the desired value of the option
 * @param propertyValue the same value as the property stores it
 */
public record TableSettings(
    String option, @Nullable String property, String value, String propertyValue) {
  private static final long DAY_MILLIS = 86_400_000L;

  /**
   * Table property that marks a table as managed by a Table resource. Its value lists the IDs of
   * the columns whose descriptions the resource sets; 0 stands for the table's own description. The
   * web app makes those descriptions read-only, because reconciliation would overwrite edits.
   */
  private static final String MANAGED = "weir.managed";

  private static final String ROW_RETENTION_DAYS = "weir.row-retention.days";
  private static final Streaming NO_STREAMING = new Streaming(null, null, null, null);
  private static final TableSettings NO_ROW_RETENTION = rowRetentionDays(0);

  TableSettings(String option, @Nullable String property, String value) {
    this(option, property, value, value);
  }

  /** Returns the settings for the WITH clause of a new table. */
  static List<TableSettings> of(TableSpec spec) {
    return Stream.of(
            general(spec).stream(),
            rowRetention(spec.retention().rows()),
            resettable(spec).stream().filter(setting -> !setting.value().isEmpty()))
        .flatMap(settings -> settings)
        .toList();
  }

  /**
   * Returns the settings that the empty string resets. An omitted one is sent only to reset a
   * stored value.
   */
  private static List<TableSettings> resettable(TableSpec spec) {
    Streaming streaming = Objects.requireNonNullElse(spec.streaming(), NO_STREAMING);
    ObjectRef cluster = streaming.clusterRef();
    return List.of(
        optional("replication", "weir.replication", spec.replication()),
        optional(
            "snapshot_thinning", "weir.snapshot-thinning", spec.retention().snapshotThinning()),
        optional("version_column", "weir.version-column", streaming.versionColumn()),
        duration(
            "commit_interval",
            "weir.commit-interval-ms",
            streaming.commitIntervalSeconds(),
            ChronoUnit.SECONDS),
        duration(
            "tombstone_retention",
            "weir.tombstone-retention-ms",
            streaming.tombstoneRetentionDays(),
            ChronoUnit.DAYS),
        optional("stream_cluster", "weir.stream-cluster", cluster == null ? null : cluster.name()));
  }

  private static TableSettings optional(String option, String property, @Nullable Object value) {
    return new TableSettings(option, property, Objects.toString(value, ""));
  }

  private static TableSettings duration(
      String option, String property, @Nullable Integer count, ChronoUnit unit) {
    return count == null
        ? new TableSettings(option, property, "")
        : new TableSettings(
            option,
            property,
            count + " " + unit.name().toLowerCase(Locale.ROOT),
            Long.toString(Duration.of(count, unit).toMillis()));
  }

  private static Stream<TableSettings> rowRetention(@Nullable RowRetention rows) {
    return rows == null
        ? Stream.empty()
        : Stream.of(
            new TableSettings("row_retention_column", "weir.row-retention.column", rows.column()),
            rowRetentionDays(rows.days()));
  }

  private static TableSettings rowRetentionDays(int days) {
    return new TableSettings("row_retention_days", ROW_RETENTION_DAYS, Integer.toString(days));
  }

  private static boolean expiresRows(JsonNode stored) {
    return !stored.path("properties").path(ROW_RETENTION_DAYS).asText("0").equals("0");
  }

  private static List<TableSettings> general(TableSpec spec) {
    return List.of(
        new TableSettings(
            "target_file_size",
            "write.target-file-size-bytes",
            spec.targetFileSizeBytes().toString()),
        new TableSettings("row_group_rows", "weir.row-group-rows", spec.rowGroupRows().toString()),
        icebergProperty(
            "history.expire.max-snapshot-age-ms",
            Long.toString(spec.retention().snapshotDays() * DAY_MILLIS)),
        icebergProperty(
            "history.expire.min-snapshots-to-keep", spec.retention().snapshotsMin().toString()));
  }

  private static TableSettings icebergProperty(String property, String value) {
    return new TableSettings(SqlText.string(property), property, value);
  }

  /**
   * Returns the settings that differ from {@code stored}. If the spec has no description, the
   * existing one is kept, since a user may have written it.
   */
  static List<TableSettings> changed(TableSpec spec, JsonNode stored) {
    List<TableSettings> changed =
        Stream.concat(of(spec).stream(), resettable(spec).stream())
            .distinct()
            .filter(
                setting ->
                    !setting
                        .propertyValue()
                        .equals(stored.path("properties").path(setting.property()).asText("")))
            .collect(Collectors.toList());
    if (spec.retention().rows() == null && expiresRows(stored)) {
      changed.add(NO_ROW_RETENTION);
    }
    String description = spec.description();
    if (description != null && !description.equals(stored.path("doc").asText(null))) {
      changed.add(new TableSettings("comment", null, description));
    }
    String managed = managed(spec, stored);
    if (!managed.equals(managed(stored))) {
      changed.add(icebergProperty(MANAGED, managed));
    }
    return changed;
  }

  /**
   * Returns the setting that makes the table's descriptions editable again after its Table resource
   * is deleted. Empty if they are already editable.
   */
  static List<TableSettings> released(JsonNode stored) {
    if (managed(stored).isEmpty()) {
      return List.of();
    }
    // A retained table keeps its data, so its rows stop expiring.
    TableSettings unmanaged = icebergProperty(MANAGED, "");
    return expiresRows(stored) ? List.of(unmanaged, NO_ROW_RETENTION) : List.of(unmanaged);
  }

  /** Returns whether a resource has applied the table. */
  public static boolean isManaged(JsonNode stored) {
    return !managed(stored).isEmpty();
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
                existing ->
                    spec.columns().stream()
                        .anyMatch(
                            column ->
                                column.doc() != null
                                    && column
                                        .name()
                                        .equalsIgnoreCase(existing.path("name").asText())))
            .map(existing -> existing.path("id").asText());
    return Stream.concat(ofTable, ofColumns).collect(Collectors.joining(","));
  }

  /** Formats settings as {@code (option = 'value', …)}. */
  static String toSql(List<TableSettings> settings) {
    return settings.stream()
        .map(setting -> setting.option() + " = " + SqlText.string(setting.value()))
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
