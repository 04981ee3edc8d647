package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import java.util.List;

/** The observed state of a join. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record JoinStatus(
    @JsonPropertyDescription("Name of the join.") String name,
    @JsonPropertyDescription("Tables that the join reads, with views expanded.")
        List<String> tables) {

  public JoinStatus {
    tables = SpecDefaults.copyOf(tables);
  }
}
