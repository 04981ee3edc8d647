package dev.weir.engine.protocol.postgres.copy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.ArrowParquetWriter;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.ValueDecoder;
import dev.weir.engine.protocol.postgres.wire.Cancellation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ArrowReader;

/**
 * Stores the data of COPY FROM STDIN as a Parquet file, which the gateway's COPY then loads in one
 * commit. The data is first received as it is, so that a slow client occupies no thread of DuckDB.
 * The parameter rows of merged INSERT statements are stored in the same way. Thread-safe.
 */
public final class CopyStager implements AutoCloseable {
  private static final String FILE_NAME = "STDIN";

  /** Each conversion holds a batch of rows in memory. */
  private static final int CONVERSIONS_MAX = 4;

  private static final long CANCEL_CHECK_MILLIS = 100;

  /** The layout of COPY data, and the decoder of its fields. */
  public record Content(CopyOptions options, List<PgColumn> columns, ValueDecoder decoder) {}

  private final Semaphore conversions = new Semaphore(CONVERSIONS_MAX, true);
  private final UploadDirectory uploads;
  private final BufferAllocator allocator;
  private final ArrowParquetWriter files;

  public CopyStager(UploadDirectory uploads, BufferAllocator allocator) {
    this.uploads = uploads;
    this.allocator = allocator;
    this.files = new ArrowParquetWriter(allocator);
  }

  /**
   * Reads all of the data and returns its file, which the caller must discard.
   *
   * @throws PgException if the data is malformed, or the client gives up
   * @throws WeirException if the data cannot be stored
   */
  public Upload stage(Caller caller, InputStream data, Content content, Cancellation cancellation) {
    try {
      Upload raw = uploads.receive(caller, FILE_NAME, -1, data);
      try (InputStream in = Files.newInputStream(raw.file());
          CopyBatches batches = new CopyBatches(allocator, in, content, cancellation)) {
        return uploads.store(
            caller,
            FILE_NAME,
            file -> {
              convert(batches, file, cancellation);
              batches.requireComplete();
            });
      } finally {
        uploads.discard(raw);
      }
    } catch (IOException failure) {
      throw unavailable("the COPY data", failure);
    }
  }

  /**
   * Stores the parameter rows of a statement and returns their file, which the caller must discard.
   *
   * @throws WeirException if the rows cannot be stored
   */
  public Upload stage(Caller caller, ArrowReader rows, Cancellation cancellation) {
    try {
      return uploads.store(caller, "parameters", file -> convert(rows, file, cancellation));
    } catch (IOException failure) {
      throw unavailable("the rows of the batch", failure);
    }
  }

  private static WeirException unavailable(String data, IOException failure) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "cannot stage " + data + ": " + failure.getMessage(),
        "No rows were written. Send the rows again.",
        failure);
  }

  private void convert(ArrowReader batches, Path file, Cancellation cancellation)
      throws IOException {
    try {
      while (!conversions.tryAcquire(CANCEL_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        cancellation.check();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("the gateway is stopping", interrupted);
    }
    try {
      files.write(batches, file);
    } finally {
      conversions.release();
    }
  }

  public void discard(Upload upload) throws IOException {
    uploads.discard(upload);
  }

  @Override
  public void close() {
    files.close();
  }
}
