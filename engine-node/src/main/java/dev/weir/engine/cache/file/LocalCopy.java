package dev.weir.engine.cache.file;

/**
 * Identifies a local, possibly partial copy of a data file.
 *
 * @param location the data file's location
 * @param rowGroup the index of the only row group in the copy, or {@link #ALL}
 */
record LocalCopy(String location, int rowGroup) {
  /** Row group value of the copy that has the data file's original footer. */
  static final int ALL = -1;

  /** Returns the copy that has the data file's original footer. */
  static LocalCopy of(String location) {
    return new LocalCopy(location, ALL);
  }
}
