package dev.weir.engine.cache.file;

/**
 * A byte range of a file.
 *
 * @param offset the offset of the first byte
 * @param length the number of bytes; may be 0
 */
record ByteRange(long offset, long length) {
  /** Returns the exclusive end offset. */
  long end() {
    return offset + length;
  }
}
