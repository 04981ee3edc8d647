package dev.weir.web.api;

/**
 * The result of rebuilding the search index.
 *
 * @param objects number of indexed dashboards, notebooks, tables, views and users
 */
public record SearchRebuild(int objects) {}
