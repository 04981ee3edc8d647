package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A column of a table. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Column(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of the column, unique within the table ignoring case.")
        String name,
    @Required
        @Size(min = 1, max = 1000)
        @JsonPropertyDescription(
            "SQL type: `BOOLEAN`, `INTEGER`, `BIGINT`, `FLOAT`, `DOUBLE`, `DECIMAL(p,s)`,"
                + " `VARCHAR`, `DATE`, `TIME`, `TIMESTAMP`, `TIMESTAMPTZ`, `UUID`, `BLOB`,"
                + " `JSON`, `JSONB`, `INTERVAL`, `HUGEINT`, `ENUM(…)`, a list"
                + " `T[]`, `STRUCT(name T, …)` or `MAP(K, V)`.")
        String type,
    @Default("true")
        @JsonPropertyDescription(
            "Whether the column may contain NULL. Primary key columns are never nullable.")
        Boolean nullable,
    @Size(max = 10000) @JsonPropertyDescription("Description of the column.") @Nullable String doc,
    @JsonProperty("default")
        @Size(max = 1000)
        @JsonPropertyDescription(
            "SQL expression for rows that omit the column, such as `0`, `'new'` or `now()`. Existing rows get it when the column is added.")
        @Nullable String initial) {

  public Column {
    nullable = SpecDefaults.orElse(nullable, true);
  }
}
