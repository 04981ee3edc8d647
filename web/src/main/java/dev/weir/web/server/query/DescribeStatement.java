package dev.weir.web.server.query;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request to validate a statement without running it.
 *
 * @param sql a single statement
 * @param namespace the namespace of unqualified names; null for {@code default}
 * @param session the session whose temporary tables are visible; null for none
 * @param transaction the transaction whose changes are visible; null for none
 * @param cluster the ComputeCluster whose SQL dialect applies; null for the default cluster
 */
@Schema(description = "A statement to validate without running it")
public record DescribeStatement(
    String sql,
    @Nullable String namespace,
    @Nullable String session,
    @Nullable String transaction,
    @Nullable String cluster) {}
