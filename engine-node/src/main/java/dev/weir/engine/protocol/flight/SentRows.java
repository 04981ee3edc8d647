package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.execution.duckdb.RowFiles;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.memory.BufferAllocator;

/**
 * Keeps the rows that a client sends in a file while a statement runs, which reads them as often as
 * it needs. Thread-safe.
 */
final class SentRows implements AutoCloseable {
  private final UploadFolder uploads;
  private final BufferAllocator allocator;
  private final RowFiles files;

  SentRows(UploadFolder uploads, BufferAllocator allocator) {
    this.uploads = uploads;
    this.allocator = allocator;
    this.files = new RowFiles(allocator);
  }

  /**
   * Reads a stream to its end, gives its rows to a statement, and forgets them.
   *
   * @param begun whether the first batch of the stream has been read, and counts
   * @param statement is told how COPY names the file
   * @return what the statement answers
   */
  long with(Caller caller, FlightStream rows, boolean begun, ToLongFunction<String> statement) {
    try {
      Upload upload = uploads.keep(caller, "rows", file -> write(rows, begun, file));
      try {
        return statement.applyAsLong(upload.reference());
      } finally {
        uploads.discard(upload);
      }
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the rows cannot be kept: " + failure.getMessage(),
          "Nothing was written. Send them again.",
          failure);
    }
  }

  private void write(FlightStream rows, boolean begun, Path file) throws IOException {
    FlightRows reader = new FlightRows(allocator, rows, begun);
    try {
      files.write(reader, file);
    } catch (IOException failure) {
      reader.rethrow();
      throw failure;
    }
  }

  @Override
  public void close() {
    files.close();
  }
}
