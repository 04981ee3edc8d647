package dev.weir.engine.protocol.rest;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Queries that are expected.
 *
 * @param queries one statement each
 * @param namespace where unqualified names are looked up; null: {@code default}
 * @param cluster name of the ComputeCluster that will run them; null: the default one
 */
@Schema(description = "Queries that are expected soon")
public record WarmQueries(
    List<String> queries, @Nullable String namespace, @Nullable String cluster) {}
