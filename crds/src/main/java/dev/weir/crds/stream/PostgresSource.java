package dev.weir.crds.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PostgreSQL tables that are replicated through a logical replication slot. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PostgresSource(
    @Required
        @Pattern("^[a-z][a-z0-9_]*$")
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Catalog name of a Connection of type PostgreSQL: its `catalogName`, or else its "
                + "resource name with `-` replaced by `_`.")
        String connection,
    @Required
        @Size(min = 1, max = 200)
        @JsonPropertyDescription(
            "Source tables as `schema.table`. The schema defaults to `public`.")
        List<String> tables,
    @Required
        @Pattern(StreamSpec.DOTTED_NAME)
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "Namespace of the target tables, which are created with the source tables' names.")
        String namespace,
    @Pattern("^[A-Za-z_][A-Za-z0-9_$-]*$")
        @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "An existing publication of the tables. If omitted, Weir creates and drops its own, "
                + "which requires ownership of the tables.")
        @Nullable String publication) {

  public PostgresSource {
    tables = SpecDefaults.copyOf(tables);
  }
}
