package dev.weir.crds.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A link from the marks of a chart to another dashboard. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ChartLink(
    @Required
        @Size(min = 1, max = 317)
        @JsonPropertyDescription("Name of the dashboard to open, in the same namespace.")
        String dashboard,
    @Size(min = 1, max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Text of the menu item. Defaults to the target's title.")
        @Nullable String title,
    @Size(max = 30)
        @JsonPropertyDescription(
            "Values for filters of the target. A filter that is not listed gets the value of the "
                + "mark, or else of this dashboard's filter, on the same column.")
        List<LinkFilter> filters) {

  public ChartLink {
    filters = SpecDefaults.copyOf(filters);
  }
}
