package dev.weir.web.search.opensearch;

/**
 * A marker document, written after an object's entries, that records that they are completely
 * indexed.
 *
 * @param key the object's key
 * @param stamp the object's stamp
 * @param entries number of entries
 */
record ObjectDocument(String key, String stamp, int entries) {
  static final String KEY = "key";
  static final String STAMP = "stamp";
}
