package dev.weir.engine.planner;

import java.util.HashSet;
import java.util.Set;
import org.apache.iceberg.ContentFile;
import org.jspecify.annotations.Nullable;

/**
 * The part of a data file or delete file that a statement reads.
 *
 * @param columns field IDs of the top-level columns that may be read; null for all columns
 * @param rows the needed rows; null for all rows. Row groups without needed rows may be skipped
 */
public record FileRead(
    ContentFile<?> file, @Nullable Set<Integer> columns, @Nullable NeededRows rows) {
  /** Creates a read of all rows of the given columns. */
  public FileRead(ContentFile<?> file, @Nullable Set<Integer> columns) {
    this(file, columns, null);
  }

  /** Returns a read of the whole file. */
  public static FileRead all(ContentFile<?> file) {
    return new FileRead(file, null);
  }

  /** Returns a read that covers both this read and another read of the same file. */
  public FileRead union(FileRead other) {
    NeededRows both = rows == other.rows ? rows : null;
    if (columns == null || other.columns == null) {
      return new FileRead(file, null, both);
    }
    Set<Integer> all = new HashSet<>(columns);
    all.addAll(other.columns);
    return new FileRead(file, all, both);
  }
}
