package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.Optional;

/** The resource kinds that a team can attach to a Warehouse. */
public enum TeamKind {
  @JsonProperty("Table")
  TABLE,
  @JsonProperty("Model")
  MODEL,
  @JsonProperty("Dashboard")
  DASHBOARD,
  @JsonProperty("Notebook")
  NOTEBOOK,
  @JsonProperty("Report")
  REPORT;

  /** Finds a constant by the value of a resource's {@code kind} field. */
  public static Optional<TeamKind> find(String kind) {
    return Arrays.stream(values()).filter(each -> each.name().equalsIgnoreCase(kind)).findFirst();
  }
}
