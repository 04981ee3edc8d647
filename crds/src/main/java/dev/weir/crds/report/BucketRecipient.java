package dev.weir.crds.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A report destination in the warehouse's object store. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BucketRecipient(
    @Required
        @Size(min = 1, max = 1000)
        @JsonPropertyDescription(
            "Key prefix of the report files. The date and time of the run are appended.")
        String prefix) {}
