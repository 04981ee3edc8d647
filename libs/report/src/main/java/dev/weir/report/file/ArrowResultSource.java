package dev.weir.report.file;

import java.io.IOException;
import java.io.OutputStream;

/** Supplies the rows of a query result, usually as {@code QueryHandle::writeArrow}. */
@FunctionalInterface
public interface ArrowResultSource {

  /** Writes all rows as an Arrow IPC stream. */
  void writeArrow(OutputStream out) throws IOException;

  /** Returns the header of the column that has this position and name in the stream. */
  default String header(int index, String name) {
    return name;
  }
}
