package dev.weir.crds.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The display format of values. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ValueFormat(
    @Default("Number")
        @JsonPropertyDescription("Kind of value, which determines how it is displayed.")
        FormatKind kind,
    @Min(0)
        @Max(10)
        @JsonPropertyDescription("Number of decimal places. Chosen automatically if omitted.")
        @Nullable Integer decimals,
    @Size(max = 20)
        @JsonPropertyDescription(
            "Unit displayed after the value. If `kind` is Money, the ISO 4217 currency "
                + "code; no currency symbol is shown if omitted.")
        @Nullable String unit,
    @Default("false")
        @JsonPropertyDescription(
            "Whether to abbreviate large numbers, for example 2.54 M instead of 2,540,000.")
        boolean compact) {

  public ValueFormat {
    kind = SpecDefaults.orElse(kind, FormatKind.NUMBER);
  }
}
