package dev.weir.storage.iceberg;

import java.util.stream.Stream;

/**
 * Checks that files are inside a table's location. A table that referenced a file elsewhere could
 * disclose or delete another table's data.
 */
public final class TableFolder {
  private TableFolder() {}

  /**
   * Returns whether a file is inside the folder.
   *
   * @param folder the location of a table, or of all tables of a tenant
   */
  public static boolean contains(String folder, String file) {
    String inside = folder.endsWith("/") ? folder : folder + "/";
    return canonical(file).startsWith(canonical(inside)) && isNormalized(file);
  }

  /** Hadoop writes {@code file:///x} as {@code file:/x}. In {@code file://x}, x is a host. */
  private static String canonical(String location) {
    return location.startsWith("file:/") && !location.startsWith("file://")
        ? "file://" + location.substring("file:".length())
        : location;
  }

  /** Returns whether the location has no {@code .} or {@code ..} segments. */
  public static boolean isNormalized(String file) {
    return !file.contains("/.")
        || Stream.of(file.split("/", -1))
            .noneMatch(segment -> segment.equals("..") || segment.equals("."));
  }
}
