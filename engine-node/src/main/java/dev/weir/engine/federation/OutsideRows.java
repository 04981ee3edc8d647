package dev.weir.engine.federation;

import java.sql.SQLException;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/** Rows of a database outside, which come as they are read. */
public interface OutsideRows {

  /** Goes to the next row; false after the last. */
  boolean next() throws SQLException;

  /**
   * A value of the row. As in the PostgreSQL driver, the constants MIN and MAX of the date and
   * timestamp classes stand for the infinities, and {@code LocalTime.MAX} stands for 24:00.
   *
   * @param index of the column, from 1
   * @param type that the column has in the catalog
   */
  @Nullable Object value(int index, Type type) throws SQLException;
}
