package dev.weir.engine.execution.scan;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.BitmapFile;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.duckdb.LiveRowFunction;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.sql.SqlText;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.FileIO;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Caches merge-on-read deletes as bitmaps and, on demand, as Parquet files of row numbers. {@link
 * DeleteFileReader} runs once for each combination of a data file and its delete files.
 * Thread-safe.
 */
public final class DeletedRows {
  /** Name of the column that holds the zero-based number of a deleted row. */
  public static final String ROW = "weir_deleted_row";

  /**
   * The idle time after which a file of deleted row numbers expires. It is longer than any
   * statement can run, so that a file does not expire while in use.
   */
  private static final Duration IDLE_EXPIRY = Duration.ofHours(2);

  private static final long BYTES_MAX = 1L << 30;

  /** The size with which a small file counts, so that the number of entries is limited too. */
  private static final int ENTRY_BYTES_MIN = 64 << 10;

  private static final String TABLE = "weir_positions";

  /** A cache entry. Its methods keep the total size up to date. */
  private final class Positions {
    private final DeleteBitmap bitmap;
    private @Nullable Path list;
    private long size;
    private boolean evicted;

    Positions(DeleteBitmap bitmap) {
      this.bitmap = bitmap;
      size = Math.max(ENTRY_BYTES_MIN, bitmap.bytes());
      bytes.addAndGet(size);
    }

    synchronized Path list() throws SQLException, IOException {
      if (list == null) {
        list = writeList(bitmap);
        long added = Files.size(list);
        size += added;
        bytes.addAndGet(added);
      }
      return list;
    }

    synchronized void evict() {
      evicted = true;
      bytes.addAndGet(-size);
      bitmap.release();
      if (list != null) {
        UncheckedIo.run(() -> Files.deleteIfExists(list));
      }
    }
  }

  private final DuckEngine engine;
  private final DeleteFileReader reader;
  private final Path directory;
  private final Cache<String, Positions> cache;
  private final AtomicLong bytes = new AtomicLong();
  private final long bytesMax;

  /** Includes evicted bitmaps, so that a statement's SQL gets the handles that it has pinned. */
  private final Cache<String, DeleteBitmap> loaded =
      Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

  private boolean registered;

  private DeletedRows(
      DuckEngine engine, DataFileLocator locator, FileIO io, Path directory, long bytesMax) {
    this.bytesMax = bytesMax;
    this.engine = engine;
    this.reader = new DeleteFileReader(engine, locator, io);
    this.directory = directory;
    this.cache =
        Caffeine.newBuilder()
            .expireAfterAccess(IDLE_EXPIRY)
            .removalListener(
                (String name, Positions positions, RemovalCause cause) -> positions.evict())
            .executor(Runnable::run)
            .build();
  }

  /**
   * Creates an empty instance and deletes files that an earlier process left in the directory.
   *
   * @param io reads deletion vectors
   * @param directory a directory that DuckDB may read and write
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static DeletedRows open(
      DuckEngine engine, DataFileLocator locator, FileIO io, Path directory) {
    return open(engine, locator, io, directory, BYTES_MAX);
  }

  /** Creates an instance whose unpinned files take about {@code bytesMax} at most. */
  public static DeletedRows open(
      DuckEngine engine, DataFileLocator locator, FileIO io, Path directory, long bytesMax) {
    ScratchDirectory.open(directory);
    return new DeletedRows(engine, locator, io, directory.toAbsolutePath(), bytesMax);
  }

  /**
   * Returns a link to, or a copy of, the file that lists a data file's deleted rows.
   *
   * @param deletes the delete files that apply to the data file; not empty
   * @param retain links or copies the cached file, which is not evicted meanwhile
   * @throws WeirException STATEMENT_NOT_SUPPORTED, CORRUPT_DATA_FILE, DISK_FULL, UNAVAILABLE,
   *     CANCELLED
   */
  Path pathOf(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, UnaryOperator<Path> retain) {
    return use(table, file, deletes, positions -> retain.apply(list(table, positions)));
  }

  private static Path list(ResolvedTable table, Positions positions) {
    try {
      return positions.list();
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("listing deleted rows of " + table.name(), e);
    }
  }

  /** Like {@link #pathOf}, but for a bitmap, which {@code pin} retains. */
  DeleteBitmap bitmapOf(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, Consumer<DeleteBitmap> pin) {
    registerFunction();
    return use(
        table,
        file,
        deletes,
        positions -> {
          pin.accept(positions.bitmap);
          return positions.bitmap;
        });
  }

  /** Delays the entry's eviction until the action returns. The action must not use this cache. */
  private <T> T use(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, Function<Positions, T> action) {
    while (true) {
      Positions positions = load(table, file, deletes);
      synchronized (positions) {
        if (!positions.evicted) {
          return action.apply(positions);
        }
      }
    }
  }

  private Positions load(ResolvedTable table, DataFile file, List<DeleteFile> deletes) {
    evictLeastRecentlyUsed();
    String key = PlannedTable.liveRowsKey(file, deletes);
    Positions cached = cache.getIfPresent(key);
    if (cached != null && cached.bitmap.isDamaged()) {
      cache.asMap().remove(key, cached);
    }
    return cache.get(
        key,
        missing -> {
          DeleteBitmap pinned = loaded.getIfPresent(key);
          if (pinned != null && !pinned.isDamaged() && pinned.tryRetain()) {
            return new Positions(pinned);
          }
          Positions created = materialize(table, file, deletes);
          loaded.put(key, created.bitmap);
          return created;
        });
  }

  /** Registers the function on first use, so that a node without deletes does not load it. */
  private synchronized void registerFunction() {
    if (!registered) {
      try (DuckDBConnection connection = engine.connect()) {
        LiveRowFunction.register(connection);
      } catch (SQLException e) {
        throw DuckErrors.plain(e);
      }
      registered = true;
    }
  }

  /**
   * Caffeine's own size limit prefers frequently used entries. A streamed table adds new entries
   * with every commit, and it would evict those while statements read them.
   */
  private void evictLeastRecentlyUsed() {
    boolean evicted = true;
    while (evicted && bytes.get() > bytesMax) {
      Set<String> oldest = cache.policy().expireAfterAccess().orElseThrow().oldest(1).keySet();
      cache.invalidateAll(oldest);
      evicted = !oldest.isEmpty();
    }
  }

  private Positions materialize(ResolvedTable table, DataFile file, List<DeleteFile> deletes) {
    try {
      PositionDeleteIndex rows = reader.read(table, file, deletes);
      return new Positions(
          DeleteBitmap.open(
              BitmapFile.write(directory.resolve(UUID.randomUUID() + ".bitmap"), rows::forEach)));
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("reading deleted rows of " + table.name(), e);
    }
  }

  private Path writeList(DeleteBitmap bitmap) throws SQLException, IOException {
    Path file = directory.resolve(UUID.randomUUID() + ".parquet");
    boolean written = false;
    try (DuckDBConnection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TEMP TABLE " + TABLE + " (" + ROW + " BIGINT)");
      try (DuckDBAppender rows = connection.createAppender("temp", "main", TABLE)) {
        bitmap.forEach(position -> append(rows, position));
      }
      statement.execute(
          "COPY temp."
              + TABLE
              + " TO "
              + SqlText.string(file.toString())
              + " (FORMAT parquet, PARQUET_VERSION V2, COMPRESSION zstd)");
      written = true;
    } finally {
      if (!written) {
        Files.deleteIfExists(file);
      }
    }
    return file;
  }

  private static void append(DuckDBAppender rows, long position) {
    try {
      rows.beginRow().append(position).endRow();
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }
}
