package dev.weir.engine.federation.parquet;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.engine.analyzer.metadata.SingleFlightLoader;
import dev.weir.storage.ObjectChangedException;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Serves the files of a bucket with their {@link MappedFooter}. A location names the file's version
 * and its footer's checksum, so it always denotes the same bytes, as caches require. Thread-safe.
 */
final class MappedFiles {
  private static final long FOOTER_CACHE_BYTES_MAX = 32 << 20;

  /** Approximate heap size of a cached footer's column. */
  private static final int COLUMN_BYTES = 200;

  private final ObjectStore store;
  private final SingleFlightLoader<FileVersion, MappedFooter> footers =
      new SingleFlightLoader<>(
          Caffeine.newBuilder()
              .maximumWeight(FOOTER_CACHE_BYTES_MAX)
              .<FileVersion, MappedFooter>weigher(
                  (_, footer) ->
                      footer.bytes().length + COLUMN_BYTES * footer.columns().fields().size())
              .build());

  MappedFiles(ObjectStore store) {
    this.store = store;
  }

  /** The parts of a location. */
  record Location(FileVersion file, int checksum) {
    static Location parse(String text) {
      String[] parts = text.split("/", 4);
      String etag = URLDecoder.decode(parts[0], StandardCharsets.UTF_8);
      return new Location(
          new FileVersion(parts[3], etag, Long.parseLong(parts[1])), Integer.parseInt(parts[2]));
    }

    String text() {
      String etag = URLEncoder.encode(file.etag(), StandardCharsets.UTF_8);
      return etag + "/" + file.size() + "/" + checksum + "/" + file.key();
    }
  }

  MappedFooter loadFooter(FileVersion file) throws IOException {
    try {
      return footers.load(file, this::readFooter);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Reads a range; fewer bytes only at the end of the file.
   *
   * @throws ObjectChangedException if the file has been replaced
   */
  byte[] readRange(Location location, long offset, int length) throws IOException {
    FileVersion file = location.file();
    MappedFooter footer = loadFooter(file);
    if (footer.checksum() != location.checksum()) {
      throw new ObjectChangedException(file.displayName());
    }
    int total = Math.clamp(footer.fileSize() - offset, 0, length);
    int stored = Math.clamp(footer.start() - offset, 0, total);
    byte[] bytes =
        stored == 0 ? new byte[0] : store.readRange(file.key(), offset, stored, file.etag());
    if (bytes.length != stored) {
      throw new ObjectChangedException(file.displayName());
    }
    if (stored < total) {
      bytes = Arrays.copyOf(bytes, total);
      int from = Math.toIntExact(offset + stored - footer.start());
      System.arraycopy(footer.bytes(), from, bytes, stored, total - stored);
    }
    return bytes;
  }

  private MappedFooter readFooter(FileVersion file) {
    try {
      return MappedFooter.read(store, file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
