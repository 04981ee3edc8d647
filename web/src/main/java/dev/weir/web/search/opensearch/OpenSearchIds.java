package dev.weir.web.search.opensearch;

import dev.weir.contracts.hash.Sha256;

/**
 * Derives OpenSearch IDs and index names, which have character and length restrictions. Pure
 * functions.
 */
final class OpenSearchIds {
  private static final int HEX_LENGTH = 32;

  /**
   * Increment it when an entry kind is added. During an upgrade, older web servers then keep their
   * own index instead of failing on the new entries and deleting them.
   */
  private static final int INDEX_FORMAT = 2;

  private OpenSearchIds() {}

  /** Returns the part of an index name that identifies the tenant and the index format. */
  static String ofTenant(String tenant) {
    return of(tenant + "/" + INDEX_FORMAT);
  }

  /** Returns a truncated SHA-256 hash of the text in hexadecimal. */
  static String of(String text) {
    return Sha256.hex(text).substring(0, HEX_LENGTH);
  }
}
