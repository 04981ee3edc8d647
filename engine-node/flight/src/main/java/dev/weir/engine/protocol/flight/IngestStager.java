package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.ArrowParquetWriter;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.memory.BufferAllocator;

/**
 * Stages the rows that a client sends in a file, so that a statement can read them repeatedly.
 * Thread-safe.
 */
final class IngestStager implements AutoCloseable {
  private final UploadDirectory uploads;
  private final BufferAllocator allocator;
  private final ArrowParquetWriter files;

  IngestStager(UploadDirectory uploads, BufferAllocator allocator) {
    this.uploads = uploads;
    this.allocator = allocator;
    this.files = new ArrowParquetWriter(allocator);
  }

  /**
   * Writes a stream to a file, runs a statement on the file, and deletes the file.
   *
   * @param statement receives the file reference to use in COPY
   * @return the value that {@code statement} returns
   */
  long withStagedFile(Caller caller, FlightStream rows, ToLongFunction<String> statement) {
    return withFile(
        caller, file -> write(new FlightStreamReader(allocator, rows, false), file), statement);
  }

  /** Like {@link #withStagedFile}, for parameter rows whose first batch is already loaded. */
  long withStagedParameters(Caller caller, FlightStream rows, ToLongFunction<String> statement) {
    return withFile(
        caller, file -> write(new FlightStreamReader(allocator, rows, true), file), statement);
  }

  private long withFile(
      Caller caller, UploadDirectory.Content content, ToLongFunction<String> statement) {
    try {
      Upload upload = uploads.store(caller, "rows", content);
      try {
        return statement.applyAsLong(upload.reference());
      } finally {
        uploads.discard(upload);
      }
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "cannot stage the uploaded rows: " + failure.getMessage(),
          "No rows were written. Send the rows again.",
          failure);
    }
  }

  private void write(FlightStreamReader reader, Path file) throws IOException {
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
