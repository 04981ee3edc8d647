package dev.weir.web.api.search;

/**
 * The result of rebuilding the search index.
 *
 * @param objects number of indexed dashboards, notebooks, tables, views and users
 */
public record SearchRebuild(int objects) {}
