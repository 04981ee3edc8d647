package dev.weir.report.file;

import java.io.IOException;
import java.io.OutputStream;

/** The rows of a result, usually {@code QueryHandle::writeArrow}. */
@FunctionalInterface
public interface RowSource {

  /** Writes all rows as an Arrow IPC stream. */
  void writeArrow(OutputStream out) throws IOException;
}
