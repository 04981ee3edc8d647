package dev.weir.web.search;

import dev.weir.contracts.error.WeirException;

/** An index that a server keeps for all web servers. It may be away at any time. */
public interface SearchServer extends SearchIndex {

  /**
   * Which product it is, asked just now.
   *
   * @throws WeirException UNAVAILABLE with what is wrong
   */
  String product();

  /**
   * Creates the tenant's index if it is missing, and verifies that it accepts writes.
   *
   * @throws WeirException UNAVAILABLE with the cause
   */
  void verifyIndex(String tenant);
}
