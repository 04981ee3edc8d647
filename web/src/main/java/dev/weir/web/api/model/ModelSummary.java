package dev.weir.web.api.model;

import java.util.List;

/**
 * A model in a list.
 *
 * @param slug identifier used in URLs and in structured queries
 * @param tables the tables that it reads, as {@code namespace.table}
 */
public record ModelSummary(
    String slug, String title, List<String> tables, long updatedEpochMillis, String owner) {}
