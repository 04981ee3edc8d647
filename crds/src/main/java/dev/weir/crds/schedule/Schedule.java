package dev.weir.crds.schedule;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The cron schedule of a report or notebook. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Schedule(
    @Required
        @Size(min = 1, max = 100)
        @JsonPropertyDescription(
            "Cron expression with five fields, as in crontab(5): minute, hour, day of "
                + "month, month, day of week. Also accepts `@hourly`, `@daily`, `@weekly`, "
                + "`@monthly`, `@yearly` and intervals such as `@every 5m`.")
        String cron,
    @Default("UTC")
        @Size(min = 1, max = 64)
        @JsonPropertyDescription("IANA time zone in which `cron` is evaluated.")
        String timeZone) {

  public Schedule {
    timeZone = SpecDefaults.orElse(timeZone, "UTC");
  }
}
