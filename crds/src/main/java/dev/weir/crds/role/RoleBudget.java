package dev.weir.crds.role;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A limit on the share of the bill that a role's members may use in a UTC month. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "has(self.amount) != has(self.podHours)",
    message = "set exactly one of amount and podHours")
public record RoleBudget(
    @Min(0)
        @Max(LIMIT_MAX)
        @JsonPropertyDescription(
            "Limit on the estimated cost, in the currency of the warehouse's price.")
        @Nullable Double amount,
    @Min(0) @Max(LIMIT_MAX) @JsonPropertyDescription("Limit on the pod time, in hours.")
        @Nullable Double podHours,
    @Default("80")
        @Min(1)
        @Max(100)
        @JsonPropertyDescription(
            "Percentage of the limit from which statements and the status warn.")
        Integer warnPercent,
    @Default("false")
        @JsonPropertyDescription(
            "Whether the members' queries and writes are refused once the limit is reached.")
        Boolean refuse) {
  public static final int LIMIT_MAX = 1_000_000_000;
  public static final int WARN_PERCENT = 80;

  public RoleBudget {
    warnPercent = Objects.requireNonNullElse(warnPercent, WARN_PERCENT);
    refuse = Objects.requireNonNullElse(refuse, false);
  }
}
