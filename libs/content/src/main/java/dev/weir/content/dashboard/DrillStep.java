package dev.weir.content.dashboard;

import dev.weir.content.query.Mark;
import dev.weir.crds.query.QueryDimension;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * One step of a drill-down.
 *
 * @param mark narrows the rows to this mark of the previous step's result
 * @param by replaces the dimensions; null to retain them
 */
public record DrillStep(
    Mark mark, @Schema(ref = "#/components/schemas/QueryDimension") @Nullable QueryDimension by) {}
