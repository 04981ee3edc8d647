package dev.weir.engine.cache.file;

/**
 * Identifies a local, possibly partial copy of a data file.
 *
 * @param location the data file's location
 * @param rowGroup the index of the only row group in the copy, or {@link #ALL}
 */
record Copy(String location, int rowGroup) {
  /** Row group value of the copy that has the data file's original footer. */
  static final int ALL = -1;

  /** Returns the copy that has the data file's original footer. */
  static Copy of(String location) {
    return new Copy(location, ALL);
  }
}
