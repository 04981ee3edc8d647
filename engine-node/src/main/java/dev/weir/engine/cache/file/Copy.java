package dev.weir.engine.cache.file;

/**
 * A file on this machine's disk with bytes of a data file.
 *
 * @param location of the data file
 * @param rowGroup the number of its only row group; {@link #ALL}: it has those of the data file
 */
record Copy(String location, int rowGroup) {
  /** Of a copy that has the footer of the data file. */
  static final int ALL = -1;

  /** The copy that has the footer of the data file. */
  static Copy of(String location) {
    return new Copy(location, ALL);
  }
}
