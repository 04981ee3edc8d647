package dev.weir.web.api.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.crds.chart.ValueFormat;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A named measure of a model.
 *
 * @param format the declared or inferred format
 * @param hidden true if field lists should omit it, otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceMeasure(
    String name,
    @Nullable String title,
    @Nullable String description,
    @Schema(ref = "#/components/schemas/ValueFormat") @Nullable ValueFormat format,
    @Nullable Boolean hidden) {}
