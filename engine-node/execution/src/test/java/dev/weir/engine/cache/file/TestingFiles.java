package dev.weir.engine.cache.file;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.engine.execution.duckdb.SharedDisk;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.PartitionSpec;

/** Test data files for the cache, each filled with one repeated character. */
final class TestingFiles {
  private TestingFiles() {}

  static EngineConfig config(Path root, long bytesMax, int fetchesMax) {
    EngineConfig plain = EngineConfig.defaults(root, 2, 512L << 20);
    EngineConfig.Caches caches = plain.caches();
    return new EngineConfig(
        plain.cluster(),
        plain.stagingFolder(),
        plain.spillFolder(),
        plain.resultFolder(),
        plain.cacheFolder(),
        plain.secretsFolder(),
        plain.sqlEngine(),
        plain.admission(),
        plain.statement(),
        plain.result(),
        new EngineConfig.Caches(
            caches.resultBytesMax(),
            caches.resultEntryBytesMax(),
            caches.sharedResultBytesMax(),
            caches.statementBytesMax(),
            caches.metadataBytesMax(),
            caches.manifestFilesMax(),
            caches.footersMax(),
            caches.viewSetsMax(),
            bytesMax,
            fetchesMax,
            caches.hotBytesMax(),
            caches.rollupBytesMax(),
            caches.rollupRowsMin(),
            caches.diskFreeShare()));
  }

  static FileCache cache(ObjectStore store, Path root, long bytesMax, int fetchesMax) {
    return cache(store, root, bytesMax, fetchesMax, PeerCaches.NONE);
  }

  static FileCache cache(
      ObjectStore store, Path root, long bytesMax, int fetchesMax, PeerCaches peers) {
    EngineConfig config = config(root, bytesMax, fetchesMax);
    return FileCache.open(
        RangeSource.of(store),
        config.cacheFolder(),
        config.caches(),
        peers,
        new FileCacheMetrics(new CollectorRegistry()));
  }

  static FileCache cache(ObjectStore store, Path root, long bytesMax, SharedDisk disk) {
    EngineConfig config = config(root, bytesMax, 2);
    return FileCache.open(
        RangeSource.of(store),
        CacheDirectory.open(config.cacheFolder()),
        disk,
        config.caches(),
        PeerCaches.NONE,
        new FileCacheMetrics(new CollectorRegistry()));
  }

  /** Returns reads of all columns of the files. */
  static List<FileRead> reads(DataFile... files) {
    return Stream.of(files).map(FileRead::all).toList();
  }

  /** Writes a file to the store. */
  static DataFile file(ObjectStore store, char letter, int bytes) {
    byte[] content = new byte[bytes];
    Arrays.fill(content, (byte) letter);
    try {
      store.put(letter + ".parquet", content, PutCondition.NONE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return named(store, letter, bytes);
  }

  /**
   * Returns the manifest entry for the test file named after {@code letter}, without writing the
   * file.
   */
  static DataFile named(ObjectStore store, char letter, long bytes) {
    return at(store.locationOf(letter + ".parquet"), bytes);
  }

  /** Returns a manifest entry for any location. */
  static DataFile at(String location, long bytes) {
    return DataFiles.builder(PartitionSpec.unpartitioned())
        .withPath(location)
        .withFormat(FileFormat.PARQUET)
        .withFileSizeInBytes(bytes)
        .withRecordCount(1)
        .build();
  }

  /** Returns the names of the cached data files in the cache directory. */
  static List<String> cachedFileNames(Path root) {
    try (Stream<Path> files = Files.list(config(root, 1, 1).cacheFolder())) {
      return files
          .map(path -> path.getFileName().toString())
          .filter(name -> name.endsWith(".parquet"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
