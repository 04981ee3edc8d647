package dev.weir.crds.connection;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Connection. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ConnectionStatus(
    @JsonPropertyDescription("Current conditions. `Ready` summarizes the others.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Catalog name of the connection in SQL.") @Nullable String catalogName,
    @JsonPropertyDescription("Product name and version that the database reports.")
        @Nullable String serverVersion,
    @JsonPropertyDescription("Number of external tables in the catalog.") @Nullable Long tables,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError)
    implements WeirStatus {

  public ConnectionStatus {
    conditions = SpecDefaults.copyOf(conditions);
  }
}
