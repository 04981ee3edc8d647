package dev.weir.engine.write.commit;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.storage.iceberg.LoadHistory;
import dev.weir.storage.iceberg.RowExpiration;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.iceberg.TableMetadata;

/**
 * How a transaction has changed a table apart from its rows. It is a property of the staged
 * version, and is removed on COMMIT. COMMIT cannot compare with the transaction's first version
 * instead, because a deleted metadata file is rebuilt with later properties. Immutable.
 *
 * @param properties the names of the properties that were set or removed
 * @param columns whether the schema was changed
 * @param mergeable whether the changes can be applied to a later version of the table
 */
public record StagedAlterations(Set<String> properties, boolean columns, boolean mergeable) {
  private static final String PROPERTY = "weir.staged-alterations";
  private static final StagedAlterations NONE = new StagedAlterations(Set.of(), false, true);

  /** Reads the alterations from a staged version's properties. */
  public static Optional<StagedAlterations> of(Map<String, String> properties) {
    String json = properties.get(PROPERTY);
    try {
      return json == null
          ? Optional.empty()
          : Optional.ofNullable(JsonMappers.LENIENT.readValue(json, StagedAlterations.class));
    } catch (JsonProcessingException invalid) {
      return Optional.empty();
    }
  }

  /** Returns {@code next} with its differences from {@code base} recorded. */
  public static TableMetadata record(TableMetadata base, TableMetadata next, boolean mergeable) {
    StagedAlterations before = of(base.properties()).orElse(NONE);
    Set<String> names = new TreeSet<>(before.properties);
    names.addAll(RowState.changedNames(base.properties(), next.properties()));
    StagedAlterations after =
        new StagedAlterations(
            names,
            before.columns || base.currentSchemaId() != next.currentSchemaId(),
            before.mergeable && mergeable);
    return TableMetadata.buildFrom(next)
        .setProperties(Map.of(PROPERTY, JsonMappers.LENIENT.valueToTree(after).toString()))
        .build();
  }

  /** Returns whether a type change or a truncation applies from the next sequence number on. */
  public boolean needsSnapshot() {
    return properties.stream()
        .anyMatch(
            name ->
                Stream.of(ColumnTypeHistory.PREFIX, LoadHistory.PREFIX, TombstoneHistory.PROPERTY)
                    .anyMatch(name::startsWith));
  }

  /** Returns a staged version as it is published. */
  public static TableMetadata remove(TableMetadata staged) {
    return TableMetadata.buildFrom(staged).removeProperties(Set.of(PROPERTY)).build();
  }

  /**
   * Returns the live version with the staged columns and properties.
   *
   * @throws RowConflictException if they do not fit together
   */
  public TableMetadata applyTo(TableMetadata live, TableMetadata base, TableMetadata staged) {
    TableMetadata.Builder builder = TableMetadata.buildFrom(live);
    if (columns) {
      // A column that was added and dropped again has used up a field ID.
      if (!live.schemas().stream()
          .allMatch(schema -> staged.schemas().stream().anyMatch(schema::sameSchema))) {
        throw new RowConflictException("changed the table's columns");
      }
      staged.schemas().forEach(builder::addSchema);
      builder.setCurrentSchema(staged.schema(), staged.lastColumnId());
    }
    Map<String, String> values = new HashMap<>(live.properties());
    properties.forEach(name -> values.compute(name, (_, _) -> staged.properties().get(name)));
    // The staged sequence numbers belong to other snapshots in the live version.
    ColumnTypeHistory.rebase(live, values);
    LoadHistory.rebase(live, properties, values);
    if (properties.contains(TombstoneHistory.PROPERTY)) {
      TombstoneHistory.rebase(base, live, values);
    }
    TableMetadata merged = builder.build().replaceProperties(values);
    try {
      var unused = StreamOptions.versionColumn(merged.schema(), values);
      var unusedRetention = RowExpiration.of(merged.schema(), values);
    } catch (WeirException invalid) {
      throw new RowConflictException("set an option that no longer fits: " + invalid.getMessage());
    }
    return merged;
  }
}
