package dev.weir.meta.rest;

import dev.weir.meta.catalog.CatalogListing;
import java.util.Map;
import org.apache.iceberg.exceptions.BadRequestException;

/**
 * The pagination parameters of a list request. A client that sends neither {@code pageToken} nor
 * {@code pageSize} does not support pagination and receives the whole list.
 *
 * @param token the page token; empty for the first page
 * @param size the page size
 * @param unpaged whether to return all pages in one response
 */
record Paging(String token, int size, boolean unpaged) {

  /**
   * Parses the pagination parameters.
   *
   * @throws BadRequestException if {@code pageSize} is not a positive number
   */
  static Paging of(Map<String, String> query) {
    String token = query.get("pageToken");
    String size = query.get("pageSize");
    boolean unpaged = token == null && size == null;
    return new Paging(
        token == null ? "" : token, size == null ? CatalogListing.PAGE_MAX : parse(size), unpaged);
  }

  private static int parse(String size) {
    try {
      int parsed = Integer.parseInt(size);
      if (parsed > 0) {
        return Math.min(parsed, CatalogListing.PAGE_MAX);
      }
    } catch (NumberFormatException expected) {
      // A non-numeric size causes the same error below as a size that is not positive.
    }
    throw new BadRequestException("pageSize must be a positive number, not %s", size);
  }
}
