package dev.weir.engine.cache.file;

/**
 * Bytes of a file.
 *
 * @param offset of the first
 * @param length how many; 0: none
 */
record Range(long offset, long length) {
  /** Offset of the first byte behind it. */
  long end() {
    return offset + length;
  }
}
