package dev.weir.engine.execution.duckdb;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.sql.SqlText;
import dev.weir.storage.StorageFailures;
import dev.weir.types.SqlTypeNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileContent;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Schema;
import org.apache.iceberg.deletes.Deletes;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.IOUtil;
import org.apache.iceberg.io.SeekableInputStream;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Materializes merge-on-read deletes as bitmaps and, on demand, as Parquet files of row numbers.
 * Position deletes, deletion vectors and equality deletes are all converted to row numbers, once
 * for each combination of a data file and its delete files. Thread-safe.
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

  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);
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
  private final DataFileLocator locator;
  private final FileIO io;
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
    this.locator = locator;
    this.io = io;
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
    List<FileRead> reads = new ArrayList<>();
    for (DeleteFile delete : deletes) {
      if (delete.format() != FileFormat.PUFFIN) {
        requireParquet(table, delete);
        reads.add(FileRead.all(delete));
      }
    }
    Map<List<Integer>, List<DeleteFile>> byKey = equalityDeletes(deletes);
    byKey.keySet().forEach(key -> reads.add(new FileRead(file, Set.copyOf(key))));
    try (DataFileLocator.Lease ignored = locator.lease(reads, Instant.now().plus(FETCH_TIMEOUT))) {
      List<String> names =
          byKey.isEmpty()
              ? null
              : ParquetNames.ofFileWithoutIds(Path.of(locator.pathOf(file.location())));
      List<String> queries = new ArrayList<>();
      byKey.forEach(
          (key, equal) -> queries.add(equalityDeleteQuery(table, file, names, key, equal)));
      List<String> positions =
          deletes.stream()
              .filter(delete -> delete.content() == FileContent.POSITION_DELETES)
              .filter(delete -> delete.format() == FileFormat.PARQUET)
              .map(delete -> locator.pathOf(delete.location()))
              .toList();
      if (!positions.isEmpty()) {
        queries.add(
            "SELECT pos FROM read_parquet("
                + SqlText.strings(positions)
                + ", hive_partitioning = false) WHERE file_path = "
                + SqlText.string(ForeignLocations.originalOf(file.location())));
      }
      return write(queries, vectors(table, deletes), file.recordCount());
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("reading deleted rows of " + table.name(), e);
    }
  }

  private static void requireParquet(ResolvedTable table, DeleteFile delete) {
    if (delete.format() != FileFormat.PARQUET) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "table "
              + table.name()
              + " has delete files in the unsupported format "
              + delete.format(),
          "Weir reads only Parquet delete files and deletion vectors. Compact the table"
              + " with the engine that wrote the deletes.");
    }
  }

  /** Groups the equality delete files by their equality field IDs. */
  private static Map<List<Integer>, List<DeleteFile>> equalityDeletes(List<DeleteFile> deletes) {
    return deletes.stream()
        .filter(delete -> delete.content() == FileContent.EQUALITY_DELETES)
        .collect(
            Collectors.groupingBy(
                DeleteFile::equalityFieldIds,
                () -> new TreeMap<>(Comparator.comparing(List::toString)),
                Collectors.toList()));
  }

  /**
   * Returns a query for the numbers of the rows that match an equality delete.
   *
   * @param names the data file's column names if it lacks field IDs; otherwise null
   */
  private String equalityDeleteQuery(
      ResolvedTable table,
      DataFile file,
      @Nullable List<String> names,
      List<Integer> key,
      List<DeleteFile> deletes) {
    List<NestedField> fields = key.stream().map(id -> column(table, id)).toList();
    String mapping = ", schema = " + FieldMapping.of(fields, DeletedRows::keyName);
    String plain = ManifestFacts.CAN_HAVE_NAN + ", hive_partitioning = false)";
    String rows =
        fields.stream()
                .map(field -> keyValue(table, file, names, field))
                .collect(
                    Collectors.joining(", ", "(SELECT file_row_number, ", " FROM read_parquet("))
            + SqlText.string(locator.pathOf(file.location()))
            + (names == null ? mapping : "")
            + plain
            + ")";
    List<String> paths = deletes.stream().map(delete -> locator.pathOf(delete.location())).toList();
    return "SELECT d.file_row_number FROM "
        + rows
        + " AS d SEMI JOIN read_parquet("
        + SqlText.strings(paths)
        + mapping
        + plain
        + " AS e ON "
        + fields.stream()
            .map(DeletedRows::keyName)
            .map(name -> "d." + name + " IS NOT DISTINCT FROM e." + name)
            .collect(Collectors.joining(" AND "));
  }

  private static String keyName(NestedField field) {
    return "k" + field.fieldId();
  }

  /**
   * Returns the SQL expression that reads an equality delete column from a data file. Handles data
   * files that do not contain the column.
   */
  private static String keyValue(
      ResolvedTable table, DataFile file, @Nullable List<String> names, NestedField field) {
    String value = ManifestFacts.partitionValue(table, file, field);
    if (value == null && names == null) {
      return keyName(field);
    }
    if (value == null) {
      String name =
          ParquetNames.find(table, field, ParquetNames.mapping(table).find(field.fieldId()), names);
      value = name == null ? FieldMapping.initialDefault(field) : SqlText.name(name);
    }
    return "CAST(" + value + " AS " + SqlTypeNames.of(field.type()) + ") AS " + keyName(field);
  }

  /** Finds an equality delete column, which may since have been dropped from the table. */
  private static NestedField column(ResolvedTable table, int id) {
    List<Schema> schemas = new ArrayList<>(List.of(table.schema()));
    schemas.addAll(table.metadata().schemas().reversed());
    return schemas.stream()
        .flatMap(schema -> schema.columns().stream())
        .filter(field -> field.fieldId() == id)
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.STATEMENT_NOT_SUPPORTED,
                    "table "
                        + table.name()
                        + " has equality deletes on a nested field, which is not supported",
                    "Compact the table with the engine that wrote the deletes."));
  }

  private List<PositionDeleteIndex> vectors(ResolvedTable table, List<DeleteFile> deletes)
      throws IOException {
    List<PositionDeleteIndex> vectors = new ArrayList<>();
    for (DeleteFile delete : deletes) {
      if (delete.format() == FileFormat.PUFFIN) {
        vectors.add(PositionDeleteIndex.deserialize(readVector(table, delete), delete));
      }
    }
    return vectors;
  }

  private byte[] readVector(ResolvedTable table, DeleteFile delete) throws IOException {
    int length = Math.toIntExact(delete.contentSizeInBytes());
    if (table.foreign() != null) {
      String location = ForeignLocations.originalOf(delete.location());
      return table.foreign().storage().readRange(location, delete.contentOffset(), length);
    }
    byte[] bytes = new byte[length];
    try (SeekableInputStream in = io.newInputFile(delete.location()).newStream()) {
      in.seek(delete.contentOffset());
      IOUtil.readFully(in, bytes, 0, length);
    }
    return bytes;
  }

  private Positions write(List<String> queries, List<PositionDeleteIndex> vectors, long rowCount)
      throws SQLException, IOException {
    PositionDeleteIndex all = Deletes.toPositionIndex(CloseableIterable.<Long>empty());
    LongConsumer delete =
        position -> {
          if (position >= 0 && position < rowCount) {
            all.delete(position);
          }
        };
    vectors.forEach(vector -> vector.forEach(delete));
    if (!queries.isEmpty()) {
      readPositions(String.join(" UNION ALL ", queries), delete);
    }
    return new Positions(
        DeleteBitmap.open(
            BitmapFile.write(directory.resolve(UUID.randomUUID() + ".bitmap"), all::forEach)));
  }

  private void readPositions(String query, LongConsumer action) throws SQLException {
    try (DuckDBConnection connection = engine.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        long position = rows.getLong(1);
        if (!rows.wasNull()) {
          action.accept(position);
        }
      }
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
