package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.ObjectRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The query whose result a dynamic table stores, and the schedule of its refreshes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DynamicSpec(
    @Required
        @Size(min = 1, max = 60000)
        @JsonPropertyDescription(
            "The query. Unqualified names are in the namespace `default`. Changing it recomputes the table.")
        String query,
    @Required
        @Size(max = 20)
        @Pattern("^[1-9][0-9]{0,7} ?(s|m|h|d|(second|minute|hour|day)s?)$")
        @JsonPropertyDescription(
            "How far the rows may fall behind the sources, such as `30s` or `5 minutes`; from 1 second to 365 days.")
        String targetLag,
    @JsonPropertyDescription(
            "The ComputeCluster that runs the refreshes. Defaults to the Warehouse's default cluster.")
        @Nullable ObjectRef computeClusterRef,
    @Default("false") @JsonPropertyDescription("Stops the refreshes. The table retains its rows.")
        Boolean suspend) {
  public DynamicSpec {
    suspend = SpecDefaults.orElse(suspend, false);
  }

  /** Parses {@link #targetLag}, which must match its pattern. */
  public Duration parseTargetLag() {
    String digits = targetLag.replaceFirst("[^0-9].*", "");
    ChronoUnit unit =
        switch (targetLag.substring(digits.length()).strip().charAt(0)) {
          case 's' -> ChronoUnit.SECONDS;
          case 'm' -> ChronoUnit.MINUTES;
          case 'h' -> ChronoUnit.HOURS;
          default -> ChronoUnit.DAYS;
        };
    return Duration.of(Long.parseLong(digits), unit);
  }
}
