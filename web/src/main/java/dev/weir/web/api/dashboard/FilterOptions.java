package dev.weir.web.api.dashboard;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The selectable values or range of a dashboard filter.
 *
 * @param type the filter type: {@code Values}, {@code Range} or {@code DateRange}
 * @param values for Values, the options in descending frequency; otherwise empty
 * @param truncated whether there are more values than the limit
 * @param min lower bound for Range (a number as a string) and DateRange (ISO 8601); null if there
 *     are no values
 * @param max upper bound, in the same format as {@code min}
 */
public record FilterOptions(
    String type,
    List<FilterOption> values,
    boolean truncated,
    @Nullable String min,
    @Nullable String max) {}
