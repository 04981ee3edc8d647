package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.warehouse.security.RotationStatus;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of a Warehouse. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record WarehouseStatus(
    @JsonPropertyDescription("Current conditions. `Ready` summarizes the others.")
        List<Condition> conditions,
    @JsonPropertyDescription("The `metadata.generation` that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Weir version that all components are running.")
        @Nullable String version,
    @JsonPropertyDescription("URL of the web app.") @Nullable String url,
    @JsonPropertyDescription("Flight SQL endpoint for JDBC and ADBC clients.")
        @Nullable String flightSqlUrl,
    @JsonPropertyDescription("Endpoint of the PostgreSQL protocol.") @Nullable String postgresUrl,
    @JsonPropertyDescription("URL of the Iceberg REST catalog.") @Nullable String catalogUrl,
    @JsonPropertyDescription("Status of each component.") List<WarehouseComponentStatus> parts,
    @JsonPropertyDescription("Number of tables.") @Nullable Integer tables,
    @JsonPropertyDescription("Total compressed size of the tables' data files, in bytes.")
        @Nullable Long bytes,
    @JsonPropertyDescription("Message of the most recent error.") @Nullable String lastError,
    @JsonPropertyDescription(
            "Whether the meta Raft group has been bootstrapped. Once true, no pod bootstraps "
                + "another group.")
        @Nullable Boolean metaFounded,
    @JsonPropertyDescription("Progress of `spec.meta.recovery`.")
        @Nullable MetaRecoveryStatus metaRecovery,
    @JsonPropertyDescription("Progress of `spec.rotation`.") @Nullable RotationStatus rotation,
    @JsonPropertyDescription("Endpoint of Flight SQL over TLS.") @Nullable String flightSqlTlsUrl,
    @JsonPropertyDescription(
            "Optional components that are disabled, and the features that are "
                + "unavailable as a result.")
        List<DisabledComponent> disabledComponents,
    @JsonPropertyDescription("Progress and result of `spec.restore`.")
        @Nullable RestoreStatus restore,
    @JsonPropertyDescription("Results of probing the object store. Absent until the first probe.")
        List<StoreCapabilityStatus> storeCapabilities)
    implements WeirStatus {

  public WarehouseStatus {
    conditions = SpecDefaults.copyOf(conditions);
    parts = SpecDefaults.copyOf(parts);
    disabledComponents = SpecDefaults.copyOf(disabledComponents);
    storeCapabilities = SpecDefaults.copyOf(storeCapabilities);
  }

  /** Returns a copy with the state of the restore and the conditions that report it. */
  public WarehouseStatus withRestore(@Nullable RestoreStatus state, List<Condition> reported) {
    return new WarehouseStatus(
        reported,
        observedGeneration,
        version,
        url,
        flightSqlUrl,
        postgresUrl,
        catalogUrl,
        parts,
        tables,
        bytes,
        lastError,
        metaFounded,
        metaRecovery,
        rotation,
        flightSqlTlsUrl,
        disabledComponents,
        state,
        storeCapabilities);
  }
}
