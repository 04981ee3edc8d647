package dev.weir.web.api.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.crds.chart.ValueFormat;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A field of a table or model.
 *
 * @param type SQL type
 * @param joined whether the value comes from a joined table, each of whose rows an aggregate counts
 *     once
 * @param calculated whether it is a calculated column
 * @param title the label that the model declares
 * @param hidden true if field lists should omit it, otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceField(
    String name,
    String type,
    @Nullable String description,
    boolean joined,
    boolean calculated,
    @Nullable String title,
    @Schema(ref = "#/components/schemas/ValueFormat") @Nullable ValueFormat format,
    @Nullable Boolean hidden) {}
