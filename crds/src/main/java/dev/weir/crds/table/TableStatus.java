package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Table. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TableStatus(
    @JsonPropertyDescription(
            "Current conditions: `Ready`, `Accepted`, `ResolvedRefs` and, for a dynamic table, `Degraded`.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Qualified SQL name of the table: `namespace.table`.")
        @Nullable String table,
    @JsonPropertyDescription("UUID of the table in the catalog.") @Nullable String uuid,
    @JsonPropertyDescription("Number of rows in the current snapshot.") @Nullable Long rows,
    @JsonPropertyDescription("Total compressed size of the data files, in bytes.")
        @Nullable Long bytes,
    @JsonPropertyDescription("Number of data files.") @Nullable Integer files,
    @JsonPropertyDescription("Sources from `spec.load` that have been loaded.") List<String> loaded,
    @JsonPropertyDescription(
            "At most 50 load warnings, such as rounded values. Each starts with its source.")
        List<String> warnings,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError,
    @JsonPropertyDescription("Lag and last refresh of a dynamic table.")
        @Nullable DynamicStatus dynamic)
    implements WeirStatus {

  public TableStatus {
    conditions = SpecDefaults.copyOf(conditions);
    loaded = SpecDefaults.copyOf(loaded);
    warnings = SpecDefaults.copyOf(warnings);
  }

  /** Returns a copy with the outcome of a reconcile. */
  public TableStatus withConditions(
      List<Condition> reported, @Nullable Long generation, @Nullable String error) {
    return new TableStatus(
        reported, generation, table, uuid, rows, bytes, files, loaded, warnings, error, dynamic);
  }
}
