package dev.weir.report.file;

import java.io.IOException;
import java.io.OutputStream;

/** Supplies the rows of a query result, usually as {@code QueryHandle::writeArrow}. */
@FunctionalInterface
public interface ArrowResultSource {

  /** Writes all rows as an Arrow IPC stream. */
  void writeArrow(OutputStream out) throws IOException;
}
