package dev.weir.crds.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rotation of a service user's token. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenPolicy(
    @Pattern(TokenPolicy.DURATION)
        @Size(min = 2, max = 21)
        @JsonPropertyDescription(
            "Age at which the token is replaced, such as `720h`; at least `1m`. If omitted, it is replaced only on demand.")
        @Nullable String every,
    @Pattern(TokenPolicy.DURATION)
        @Size(min = 2, max = 21)
        @JsonPropertyDescription(
            "How long the previous token stays valid after a rotation; shorter than `every`. Defaults to `24h`, or to half of `every` if that is shorter. `0s` revokes it at once.")
        @Nullable String overlap,
    @Size(max = 64)
        @Pattern("^[-A-Za-z0-9_.:+]*$")
        @JsonPropertyDescription(
            "An arbitrary value, such as a date. Setting a new value rotates the token.")
        @Nullable String trigger) {
  static final String DURATION = "^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?$";

  private static final Duration OVERLAP_DEFAULT = Duration.ofDays(1);

  /** Returns the time between rotations; empty if there is no schedule. */
  public Optional<Duration> parseEvery() {
    return Optional.ofNullable(every).map(TokenPolicy::parse);
  }

  /** Returns the overlap or its default. */
  public Duration parseOverlap() {
    return overlap != null
        ? parse(overlap)
        : parseEvery()
            .map(period -> period.dividedBy(2))
            .filter(half -> half.compareTo(OVERLAP_DEFAULT) < 0)
            .orElse(OVERLAP_DEFAULT);
  }

  private static Duration parse(String text) {
    return Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }
}
