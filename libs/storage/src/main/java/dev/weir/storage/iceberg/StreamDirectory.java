package dev.weir.storage.iceberg;

import org.apache.iceberg.util.LocationUtil;

/** The directory of a table that holds its streamed rows, tombstones and rejected rows. */
public final class StreamDirectory {
  private StreamDirectory() {}

  /** Returns the directory, with a trailing slash, for a table's location or key prefix. */
  public static String of(String tableLocation) {
    return LocationUtil.stripTrailingSlash(tableLocation) + "/stream/";
  }
}
