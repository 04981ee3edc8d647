package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The positions of one data file's deleted rows. SQL refers to a bitmap by its {@link #handle}. The
 * bits are on disk, and all bitmaps of the process share one cache of pages. Thread-safe.
 */
public final class DeleteBitmap {
  /** The handle for a file without deleted rows. */
  public static final long NONE = 0;

  /** 32 MiB. A scan needs one page at a time on each thread. */
  private static final int CACHED_PAGES_MAX = 1024;

  /** The age from which a page makes room for a new one, although the cache is not full. */
  private static final long PAGE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final long[] EMPTY_PAGE = new long[BitmapFile.PAGE_WORDS];
  private static final AtomicLong HANDLES = new AtomicLong();
  private static final Map<Long, DeleteBitmap> OPEN = new ConcurrentHashMap<>();

  /** Strictly LRU: Caffeine would reject the pages of a new commit in favor of obsolete pages. */
  private static final LinkedHashMap<PageKey, Page> PAGES = new LinkedHashMap<>(16, 0.75f, true);

  private record PageKey(long handle, long number) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Page(long[] words, long loadedNanos) {}

  private final long handle = HANDLES.incrementAndGet();
  private final AtomicInteger references = new AtomicInteger(1);
  private final BitmapFile file;
  private volatile boolean damaged;

  private DeleteBitmap(BitmapFile file) {
    this.file = file;
  }

  /** Takes ownership of the file. The caller must {@link #release} the bitmap. */
  public static DeleteBitmap open(BitmapFile file) {
    DeleteBitmap bitmap = new DeleteBitmap(file);
    OPEN.put(bitmap.handle, bitmap);
    return bitmap;
  }

  /**
   * Returns the bitmap with the handle.
   *
   * @throws WeirException UNAVAILABLE if it has been evicted
   */
  public static DeleteBitmap of(long handle) {
    DeleteBitmap bitmap = OPEN.get(handle);
    if (bitmap == null) {
      throw unreadable(new IOException("the bitmap has been evicted"));
    }
    return bitmap;
  }

  /** Keeps bitmaps readable despite eviction, until the result is first run. */
  public static Runnable pin(Collection<DeleteBitmap> bitmaps) {
    Pins pins = new Pins();
    bitmaps.forEach(pins::add);
    return pins::close;
  }

  /** References that keep bitmaps readable despite eviction. Closing is idempotent. Thread-safe. */
  public static final class Pins implements AutoCloseable {
    private final Deque<DeleteBitmap> pinned = new ArrayDeque<>();

    /** Pins a bitmap. */
    public synchronized void add(DeleteBitmap bitmap) {
      // A scan reports a bitmap that is already closed.
      if (bitmap.tryRetain()) {
        pinned.add(bitmap);
      }
    }

    public synchronized boolean isEmpty() {
      return pinned.isEmpty();
    }

    @Override
    public synchronized void close() {
      while (!pinned.isEmpty()) {
        pinned.remove().release();
      }
    }
  }

  /** Adds a reference, unless the last reference has been released. */
  public boolean tryRetain() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  public long bytes() {
    return file.bytes();
  }

  public void release() {
    if (references.decrementAndGet() == 0) {
      OPEN.remove(handle);
      synchronized (PAGES) {
        file.pageNumbers().forEach(number -> PAGES.remove(new PageKey(handle, number)));
      }
      UncheckedIo.run(() -> Files.deleteIfExists(file.path()));
    }
  }

  /** Returns the argument for {@link LiveRowFunction}, which is valid only in this process. */
  public long handle() {
    return handle;
  }

  /** Returns the number of deleted rows. */
  public long count() {
    return file.count();
  }

  /** Returns whether the row at the position is deleted. */
  public boolean contains(long position) {
    long word = page(position >>> BitmapFile.PAGE_SHIFT)[BitmapFile.wordOf(position)];
    return ((word >>> position) & 1) != 0;
  }

  /** Returns whether a page could not be read, so that the bitmap must be created again. */
  public boolean isDamaged() {
    return damaged;
  }

  /**
   * Passes the positions to {@code action} in ascending order.
   *
   * @throws WeirException UNAVAILABLE
   */
  public void forEach(LongConsumer action) {
    for (long number : file.pageNumbers()) {
      long[] words = page(number);
      for (int i = 0; i < words.length; i++) {
        long first = (number << BitmapFile.PAGE_SHIFT) + (long) i * Long.SIZE;
        for (long word = words[i]; word != 0; word &= word - 1) {
          action.accept(first + Long.numberOfTrailingZeros(word));
        }
      }
    }
  }

  /** Returns a page of the bitmap with the handle. The caller must not change it. */
  static long[] page(long handle, long number) {
    return handle == NONE ? EMPTY_PAGE : of(handle).page(number);
  }

  private long[] page(long number) {
    return loadPage(number, System::nanoTime);
  }

  long[] loadPage(long number, LongSupplier nanoTime) {
    if (!file.pageNumbers().contains(number)) {
      return EMPTY_PAGE;
    }
    PageKey key = new PageKey(handle, number);
    synchronized (PAGES) {
      Page cached = PAGES.get(key);
      if (cached != null) {
        return cached.words();
      }
    }
    long[] words;
    try {
      words = file.read(number);
    } catch (IOException e) {
      damaged = true;
      throw unreadable(e);
    }
    synchronized (PAGES) {
      long now = nanoTime.getAsLong();
      PAGES.put(key, new Page(words, now));
      while (PAGES.size() > CACHED_PAGES_MAX
          || now - PAGES.firstEntry().getValue().loadedNanos() > PAGE_NANOS) {
        PAGES.pollFirstEntry();
      }
    }
    return words;
  }

  static WeirException unreadable(Exception cause) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        LiveRowFunction.FAILURE,
        "Run the statement again. If the error persists, check the disk of the cache directory.",
        cause);
  }
}
