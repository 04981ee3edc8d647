package dev.weir.engine.planner;

import java.util.HashSet;
import java.util.Set;
import org.apache.iceberg.ContentFile;
import org.jspecify.annotations.Nullable;

/**
 * A data file, or one with deletes, that is read.
 *
 * @param columns ids of the columns that may be looked at, without those inside of columns; null:
 *     all
 * @param rows that are needed; null: all. Row groups without any may be left out
 */
public record FileRead(
    ContentFile<?> file, @Nullable Set<Integer> columns, @Nullable NeededRows rows) {
  /** All rows of some columns. */
  public FileRead(ContentFile<?> file, @Nullable Set<Integer> columns) {
    this(file, columns, null);
  }

  /** All of a file. */
  public static FileRead all(ContentFile<?> file) {
    return new FileRead(file, null);
  }

  /** What two reads of the same file need together. */
  public FileRead with(FileRead other) {
    NeededRows both = rows == other.rows ? rows : null;
    if (columns == null || other.columns == null) {
      return new FileRead(file, null, both);
    }
    Set<Integer> all = new HashSet<>(columns);
    all.addAll(other.columns);
    return new FileRead(file, all, both);
  }
}
