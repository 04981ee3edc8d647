package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** One level of a table's partitioning. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.width) == (self.transform in ['Bucket', 'Truncate'])",
    message = "width is required for the transforms Bucket and Truncate and not allowed for others")
public record PartitionField(
    @Required
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("Name of the column to partition by.")
        String column,
    @Default("Identity")
        @JsonPropertyDescription(
            "Iceberg transform that derives the partition value from the column.")
        PartitionTransform transform,
    @Min(1)
        @Max(1000000)
        @JsonPropertyDescription("Number of buckets for Bucket, or truncation width for Truncate.")
        @Nullable Integer width) {

  public PartitionField {
    transform = SpecDefaults.orElse(transform, PartitionTransform.IDENTITY);
  }
}
