package dev.weir.web.api.library;

import dev.weir.database.identity.ContentKind;

/**
 * The certified mark of a dashboard, notebook, model or table.
 *
 * @param slug identifier used in URLs; {@code namespace.table} for a table
 * @param note empty if there is none
 * @param declared whether an annotation of a managed resource sets the mark
 * @param changed whether the queries, charts or fields of the content were edited after it was
 *     certified
 */
public record CertificationResponse(
    ContentKind kind,
    String slug,
    String certifiedBy,
    long certifiedEpochMillis,
    String note,
    boolean declared,
    boolean changed) {}
