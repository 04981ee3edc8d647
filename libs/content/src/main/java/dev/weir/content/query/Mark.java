package dev.weir.content.query;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.weir.contracts.query.ParameterDeserializer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A bar, point or cell of a chart. A dimension that the mark does not name is unrestricted, as in a
 * total.
 *
 * @param values the mark's cells by dimension name, as they are in the result
 * @param other the dimensions in which the mark is the "Other" group
 * @param measure the result column of the mark's measure, whose own filters restrict a drill to
 *     rows; null for all measures of the chart
 */
public record Mark(
    @JsonDeserialize(contentUsing = ParameterDeserializer.class)
        @Nullable Map<String, @Nullable Object> values,
    @Nullable List<String> other,
    @Nullable String measure) {
  /** Creates a mark of all measures. */
  public Mark(@Nullable Map<String, @Nullable Object> values, @Nullable List<String> other) {
    this(values, other, null);
  }

  /** Describes the mark for a reader, as in {@code state: Texas, year: Other}. */
  public String describe() {
    Stream<String> cells =
        values == null
            ? Stream.empty()
            : values.entrySet().stream()
                .map(cell -> cell.getKey() + ": " + Objects.toString(cell.getValue(), "NULL"));
    return Stream.concat(
            cells, other == null ? Stream.empty() : other.stream().map(name -> name + ": Other"))
        .collect(Collectors.joining(", "));
  }
}
