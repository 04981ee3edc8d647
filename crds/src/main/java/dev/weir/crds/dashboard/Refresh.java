package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** The automatic refresh of an open dashboard. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Refresh(
    @Default("0")
        @Min(0)
        @Max(86400)
        @JsonPropertyDescription(
            "Refresh interval in seconds. With 0, the dashboard refreshes only on "
                + "request or when a table has a new snapshot.")
        Integer everySeconds) {

  public Refresh {
    everySeconds = SpecDefaults.orElse(everySeconds, 0);
  }
}
