package dev.weir.web.api.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields and measures that a structured query on a table or model can use.
 *
 * @param titles the labels that the model declares for these fields and measures and for their
 *     joins, by name; null if there are none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceFields(
    List<SourceField> fields, List<SourceMeasure> measures, @Nullable Map<String, String> titles) {}
