package dev.weir.web.search;

import dev.weir.contracts.error.WeirException;

/**
 * A search index on an external server, shared by all web servers. It may become unavailable at any
 * time.
 */
public interface SearchServer extends SearchIndex {

  /**
   * Queries the server for its product name and version.
   *
   * @throws WeirException UNAVAILABLE with the cause
   */
  String product();

  /**
   * Creates the tenant's index if it is missing, and verifies that it accepts writes.
   *
   * @throws WeirException UNAVAILABLE with the cause
   */
  void verifyIndex(String tenant);
}
