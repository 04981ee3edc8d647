package dev.weir.web.api;

import java.util.List;

/**
 * The content of the caller's home page.
 *
 * @param recent recently opened or changed objects, newest first
 * @param favourites starred objects, sorted by title
 * @param attention items that need the caller's attention
 * @param tables number of tables and views visible to the caller
 * @param firstVisit whether the caller has not opened any object yet
 */
public record HomeResponse(
    List<ContentItem> recent,
    List<ContentItem> favourites,
    List<AttentionItem> attention,
    int tables,
    boolean firstVisit) {}
