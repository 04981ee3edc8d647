package dev.weir.storage.s3;

/**
 * An object key and its name in the bucket.
 *
 * @param key the key as used by {@code ObjectStore}
 * @param full the key with the store's prefix
 */
record S3Key(String key, String full) {
  /** Removes the quotes that some responses put around an ETag. */
  static String plainEtag(String etag) {
    return etag.replace("\"", "");
  }
}
