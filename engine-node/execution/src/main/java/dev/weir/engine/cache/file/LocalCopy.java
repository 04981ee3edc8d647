package dev.weir.engine.cache.file;

/**
 * Identifies a local, possibly partial copy of a data file.
 *
 * @param location the data file's location
 * @param rowGroup the index of the only row group in the copy, or {@link #ALL}
 */
record LocalCopy(String location, int rowGroup) {
  /**
   * The {@code rowGroup} value of a copy that covers all row groups and has the data file's
   * original footer.
   */
  static final int ALL = -1;

  /**
   * Returns the identifier of the cached copy that covers all row groups of the data file at {@code
   * location}.
   */
  static LocalCopy of(String location) {
    return new LocalCopy(location, ALL);
  }
}
