package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A many-to-one join. Rows without a match are retained. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ModelJoin(
    @Required
        @Pattern(Patterns.FIELD_NAME)
        @Size(min = 1, max = Patterns.ELEMENT_NAME_MAX)
        @JsonPropertyDescription(
            "Name of the join. The joined table's columns are the fields `NAME.COLUMN`.")
        String name,
    @Required
        @Size(min = 1, max = 511)
        @JsonPropertyDescription("Table or view to join, as `NAMESPACE.TABLE` or `TABLE`.")
        String table,
    @Required
        @Size(min = 1, max = 10)
        @JsonPropertyDescription(
            "Join conditions. Together, the columns must be unique in the joined table.")
        List<JoinKey> keys,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Label of the join. Derived from the name if omitted.")
        @Nullable String title) {

  public ModelJoin {
    keys = SpecDefaults.copyOf(keys);
  }
}
