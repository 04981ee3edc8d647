package dev.weir.engine.federation.foreign;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.storage.ObjectChangedException;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.StorageFailures;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;

/**
 * The files of one foreign table. Thread-safe.
 *
 * @param scope identifies the connection's settings and the table in cache keys
 * @param onOutdated called if a file has been deleted or replaced
 */
record TableStorage(OpenConnection connection, TableName table, String scope, Runnable onOutdated)
    implements ForeignTable.Storage {
  private static final int CHUNK_BYTES = 4 << 20;
  private static final int MANIFEST_BYTES_MAX = 128 << 20;

  @Override
  public FileIO io() {
    return new ManifestIO();
  }

  @Override
  public String locate(ContentFile<?> file) {
    connection.source().requireAllowed(table, file.location());
    return ForeignLocations.of(scope, file);
  }

  @Override
  public byte[] readRange(String location, long offset, int length) {
    return read(location, () -> connection.source().readRange(table, location, offset, length));
  }

  /** See {@link ForeignSource#readPinnedRange}. */
  byte[] readPinnedRange(String location, long offset, int length, AtomicReference<String> etag) {
    return read(
        location, () -> connection.source().readPinnedRange(table, location, offset, length, etag));
  }

  private byte[] read(String location, UncheckedIo.Call<byte[]> request) {
    try {
      return request.call();
    } catch (NoSuchFileException | PreconditionFailedException | ObjectChangedException changed) {
      onOutdated.run();
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "a file of "
              + name()
              + " was deleted or replaced: "
              + location.substring(location.lastIndexOf('/') + 1),
          "Run the statement again to read the table's present files. If it still fails, contact the table's owner.",
          changed);
    } catch (AccessDeniedException denied) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the object store denied access to a file of " + name(),
          "Check that the connection's storage credentials are valid and may read the table's location.",
          denied);
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("reading a file of " + name(), failure);
    }
  }

  private String name() {
    return connection.settings().name() + '.' + table.schema() + '.' + table.table();
  }

  /** Reads whole manifests into memory. It cannot write or delete. */
  private final class ManifestIO implements FileIO {
    private static final long serialVersionUID = 1L;

    @Override
    public InputFile newInputFile(String location) {
      connection.source().requireAllowed(table, location);
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      while (content.size() < MANIFEST_BYTES_MAX) {
        byte[] chunk = readRange(location, content.size(), CHUNK_BYTES);
        content.writeBytes(chunk);
        if (chunk.length < CHUNK_BYTES) {
          return new InMemoryInputFile(location, content.toByteArray());
        }
      }
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a manifest of " + name() + " exceeds " + (MANIFEST_BYTES_MAX >> 20) + " MiB",
          "Rewrite the manifests with the engine that owns the table.");
    }

    @Override
    public OutputFile newOutputFile(String location) {
      throw new UnsupportedOperationException("a foreign table is read-only");
    }

    @Override
    public void deleteFile(String location) {
      throw new UnsupportedOperationException("a foreign table is read-only");
    }

    @Override
    public Map<String, String> properties() {
      return Map.of();
    }
  }
}
