package dev.weir.crds.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.WarehouseRef;
import dev.weir.crds.sharing.ContentGrant;
import dev.weir.crds.sharing.Visibility;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The desired state of a Model. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ModelSpec(
    @Required @JsonPropertyDescription("The Warehouse that contains the tables.")
        WarehouseRef warehouseRef,
    @Required
        @Size(min = 1, max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Title of the model.")
        String title,
    @Size(max = 10000) @JsonPropertyDescription("Description of the model.")
        @Nullable String description,
    @Default("default")
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("SQL namespace used to resolve unqualified table names.")
        String namespace,
    @Required
        @Size(min = 1, max = 511)
        @JsonPropertyDescription(
            "Base table or view, as `NAMESPACE.TABLE` or `TABLE`. The model has one row for"
                + " each of its rows.")
        String table,
    @Size(max = 20) @JsonPropertyDescription("Many-to-one joins.") List<ModelJoin> joins,
    @Size(max = 100) @JsonPropertyDescription("Calculated columns.") List<CalculatedColumn> columns,
    @Size(max = 100) @JsonPropertyDescription("Named measures.") List<ModelMeasure> measures,
    @Size(max = 1000)
        @JsonPropertyDescription("Labels, descriptions, formats and visibility of fields.")
        List<ModelField> fields,
    @JsonPropertyDescription(Visibility.DESCRIPTION) @Nullable Visibility visibility,
    @Size(max = ContentGrant.GRANTS_MAX)
        @JsonPropertyDescription(
            "Users and roles that may view the model and build charts on it, or edit it with `Update`."
                + " Viewers of a dashboard need no grant on its models.")
        List<ContentGrant> grants) {

  public ModelSpec {
    namespace = SpecDefaults.orElse(namespace, "default");
    joins = SpecDefaults.copyOf(joins);
    columns = SpecDefaults.copyOf(columns);
    measures = SpecDefaults.copyOf(measures);
    fields = SpecDefaults.copyOf(fields);
    grants = SpecDefaults.copyOf(grants);
  }
}
