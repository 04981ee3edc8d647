package dev.weir.web.api.catalog;

/**
 * The result of reaching a connection's database.
 *
 * @param server the product name and version that the server reports
 * @param tables the number of tables that the database user may read
 */
public record ConnectionTest(String server, long tables) {}
