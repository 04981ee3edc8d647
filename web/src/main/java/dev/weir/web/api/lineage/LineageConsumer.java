package dev.weir.web.api.lineage;

import dev.weir.database.identity.ContentKind;
import java.util.List;

/**
 * A dashboard, notebook, report or model that reads tables of a lineage graph.
 *
 * @param slug identifier used in URLs
 * @param tables the tables and views of the graph that it reads, directly or through a view or
 *     model
 */
public record LineageConsumer(ContentKind kind, String slug, String title, List<String> tables) {}
