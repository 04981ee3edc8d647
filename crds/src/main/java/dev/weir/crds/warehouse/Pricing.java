package dev.weir.crds.warehouse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;

/** The price at which a warehouse's CPU time is converted to a cost. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Pricing(
    @Required
        @Min(0)
        @Max(1_000_000)
        @JsonPropertyDescription("Price of one hour of one CPU core, such as `0.05`.")
        Double cpuHour,
    @Required
        @Pattern("^[A-Z]{3}$")
        @JsonPropertyDescription("ISO 4217 code of the currency, such as `EUR`.")
        String currency) {}
