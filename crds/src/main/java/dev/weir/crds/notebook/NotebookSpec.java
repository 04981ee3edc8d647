package dev.weir.crds.notebook;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Copies;
import dev.weir.crds.Patterns;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.schedule.Schedule;
import dev.weir.crds.sharing.ContentGrant;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cells of a notebook and what they run on. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.parameters) || self.parameters.all(a, self.parameters.exists_one(b, b.name =="
            + " a.name))",
    message = "parameters must have different names")
public record NotebookSpec(
    @Required @Size(min = 1, max = Patterns.TITLE_MAX) @JsonPropertyDescription("Heading.")
        String title,
    @Required @JsonPropertyDescription("The Warehouse whose tables are read.")
        ObjectRef warehouseRef,
    @JsonPropertyDescription(
            "The ComputeCluster that runs the queries; the warehouse's default when absent.")
        @Nullable ObjectRef computeClusterRef,
    @Size(max = 10000) @JsonPropertyDescription("What it is for, as Markdown.")
        @Nullable String description,
    @Size(max = Patterns.TITLE_MAX)
        @JsonPropertyDescription("Folder in which the web app lists it; nested by `/`.")
        @Nullable String folder,
    @Default("default")
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("SQL namespace in which unqualified names are looked up.")
        String namespace,
    @Size(max = 50) @JsonPropertyDescription("Values that the reader sets.")
        List<Parameter> parameters,
    @JsonPropertyDescription("When it runs by itself; never when absent.")
        @Nullable Schedule schedule,
    @Size(max = 50)
        @JsonPropertyDescription("Tables (`namespace.table`) whose new snapshot has it run.")
        List<String> after,
    @Size(max = 100)
        @JsonPropertyDescription(
            "Roles that may see it, and write it with `Update`. When absent, everybody sees it and"
                + " only its owner and administrators write it. Rows are always those that the"
                + " reader may see.")
        List<ContentGrant> grants,
    @Required @Size(min = 1, max = CELLS_MAX) @JsonPropertyDescription("From top to bottom.")
        List<Cell> cells) {

  /** That many can be read, found again and saved while somebody types. */
  public static final int CELLS_MAX = 1_000;

  public NotebookSpec {
    namespace = Copies.orElse(namespace, "default");
    parameters = Copies.of(parameters);
    after = Copies.of(after);
    grants = Copies.of(grants);
    cells = Copies.of(cells);
  }

  /** Whether a schedule or a change of a table starts it. */
  public boolean runsAutomatically() {
    return schedule != null || !after.isEmpty();
  }
}
