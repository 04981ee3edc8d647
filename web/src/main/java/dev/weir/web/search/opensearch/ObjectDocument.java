package dev.weir.web.search.opensearch;

/**
 * A marker document in OpenSearch. It is written after all search entries of an object and records
 * that the object is completely indexed.
 *
 * @param key the object's key
 * @param stamp the version stamp of the indexed object
 * @param entries number of search entries
 */
record ObjectDocument(String key, String stamp, int entries) {
  static final String KEY = "key";
  static final String STAMP = "stamp";
}
