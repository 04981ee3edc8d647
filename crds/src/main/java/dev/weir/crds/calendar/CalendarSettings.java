package dev.weir.crds.calendar;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** The calendar fields of a resource. An omitted field is inherited. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record CalendarSettings(
    @Size(min = 1, max = 64)
        @JsonPropertyDescription(
            "IANA time zone, such as `America/New_York`, in which days begin and timestamps are shown.")
        @Nullable String timeZone,
    @JsonPropertyDescription("First day of a week.") @Nullable WeekStart weekStart,
    @Min(1)
        @Max(12)
        @JsonPropertyDescription(
            "First month of the fiscal year, from 1 (January) to 12. Years and quarters follow it.")
        @Nullable Integer fiscalYearStartMonth) {}
