package dev.weir.engine.federation;

import java.sql.SQLException;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/** A streaming cursor over rows of an external database. */
public interface ExternalRows {

  /** Advances to the next row. Returns false after the last row. */
  boolean next() throws SQLException;

  /**
   * Returns a value of the current row. As in the PostgreSQL driver, the MIN and MAX constants of
   * the date and timestamp classes represent infinity, and {@code LocalTime.MAX} represents 24:00.
   *
   * @param index the one-based column index
   * @param type the column's type in the catalog
   */
  @Nullable Object value(int index, Type type) throws SQLException;
}
