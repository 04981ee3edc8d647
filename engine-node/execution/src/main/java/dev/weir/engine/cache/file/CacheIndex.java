package dev.weir.engine.cache.file;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the cached parts of data files (see {@link FilePart}) and the number of readers of each,
 * and chooses parts to evict. A part in use is never evicted. Space is reserved when a part is
 * requested, not when it arrives. Performs no I/O. Not thread-safe.
 *
 * <p>Eviction follows S3-FIFO (Yang et al., "FIFO queues are all you need for cache eviction", SOSP
 * 2023): new parts enter a small queue of a tenth of the capacity and are promoted only if reused,
 * so one scan of a large table does not evict frequently read data.
 */
final class CacheIndex {
  /**
   * Fraction of the cache capacity given to the small queue of the S3-FIFO eviction algorithm. That
   * queue holds new cache entries until they are reused.
   */
  private static final double SMALL_QUEUE_FRACTION = 0.1;

  /** Cap on an entry's access frequency counter. */
  private static final int FREQUENCY_MAX = 3;

  /**
   * Maximum size of the ghost queue of the S3-FIFO eviction algorithm. That queue remembers
   * recently evicted entries, which go directly to the main queue if they are requested again.
   */
  private static final int GHOST_ENTRIES_MAX = 10_000;

  private enum State {
    FETCHING,
    CACHED,
    /** The entry's data is on disk, but its checksums must be verified before the next read. */
    UNVERIFIED
  }

  /**
   * A cache entry: one part of a data file, usually a column, that is cached or being fetched. Only
   * {@link CacheIndex} modifies it.
   */
  static final class Entry {
    private final FilePart part;
    private final long bytes;
    private State state = State.FETCHING;
    private int users;
    private int frequency;

    /**
     * One checksum for each byte range (slice) of the cached data; empty until the data has been
     * fetched.
     */
    private int[] checksums = new int[0];

    private Entry(FilePart part) {
      this.part = part;
      this.bytes = part.bytes();
    }

    FilePart part() {
      return part;
    }

    long bytes() {
      return bytes;
    }

    /**
     * Returns one checksum for each byte range (slice) of the cached data; empty if the data has
     * not been fetched yet.
     */
    int[] checksums() {
      return checksums;
    }
  }

  /**
   * The cache entries reserved for one reader.
   *
   * @param desired all requested entries
   * @param missing the entries that must be fetched or verified
   * @param evicted the entries evicted to make room, whose bytes must be deleted before fetching
   */
  record Reservation(List<Entry> desired, List<Entry> missing, List<Entry> evicted) {}

  private record PartKey(LocalCopy copy, int id) {}

  private long bytesMax;
  private final Map<LocalCopy, Map<Integer, Entry>> copies = new HashMap<>();

  /**
   * The three queues of the S3-FIFO eviction algorithm, each ordered oldest first: small (new
   * entries), main (reused entries) and ghost (keys of evicted entries).
   */
  private final SequencedSet<Entry> smallQueue = new LinkedHashSet<>();

  private final SequencedSet<Entry> mainQueue = new LinkedHashSet<>();
  private final SequencedSet<PartKey> ghostQueue = new LinkedHashSet<>();
  private long bytes;
  private long smallQueueBytes;

  CacheIndex(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  long bytesMax() {
    return bytesMax;
  }

  /**
   * Sets the cache's size limit. Nothing is evicted until space is needed or eviction is requested.
   */
  void limit(long newBytesMax) {
    bytesMax = newBytesMax;
  }

  /**
   * Returns the total size of all cache entries, including entries still being fetched and
   * abandoned entries whose bytes are still on disk.
   */
  long bytes() {
    return bytes;
  }

  /** Returns whether any part of this local copy of a data file is cached or being fetched. */
  boolean hasAnyOf(LocalCopy copy) {
    return copies.containsKey(copy);
  }

  /** Returns whether this part of a data file is cached or being fetched. */
  boolean has(FilePart part) {
    return find(part) != null;
  }

  private @Nullable Entry find(FilePart part) {
    return copies.getOrDefault(part.copy(), Map.of()).get(part.id());
  }

  /**
   * Protects already cached parts of a data file from eviction. Does not count as an access and
   * does not start a fetch.
   *
   * @param ids distinct {@link FilePart} IDs
   * @return the pinned entries, or null if any part is not cached
   */
  @Nullable List<Entry> pinIfCached(LocalCopy copy, Collection<Integer> ids) {
    Map<Integer, Entry> parts = copies.getOrDefault(copy, Map.of());
    List<Entry> pinned = new ArrayList<>();
    for (Integer id : ids) {
      Entry entry = parts.get(id);
      if (entry == null || entry.checksums.length == 0) {
        return null;
      }
      pinned.add(entry);
    }
    pinned.forEach(entry -> entry.users++);
    return pinned;
  }

  /**
   * Reserves cache space for the given parts of data files and protects them from eviction.
   * Reserves nothing and returns null if the entries in use leave too little space.
   *
   * @param desired the parts, without duplicates
   */
  @Nullable Reservation reserve(Collection<FilePart> desired) {
    return reserve(desired, 0);
  }

  /**
   * Like {@link #reserve(Collection)}, and also reserves space that belongs to no entry until
   * {@link #freeSpace(long)} is called.
   */
  @Nullable Reservation reserve(Collection<FilePart> desired, long extraBytes) {
    List<Entry> all = new ArrayList<>();
    List<FilePart> absent = new ArrayList<>();
    long needed = extraBytes;
    for (FilePart part : desired) {
      Entry entry = find(part);
      if (entry == null) {
        absent.add(part);
        needed += part.bytes();
      } else {
        entry.users++;
        all.add(entry);
      }
    }
    List<Entry> evicted = makeRoom(needed);
    if (evicted == null) {
      all.forEach(entry -> entry.users--);
      return null;
    }
    bytes += extraBytes;
    List<Entry> missing = new ArrayList<>();
    for (Entry entry : all) {
      entry.frequency = Math.min(FREQUENCY_MAX, entry.frequency + 1);
      if (entry.state == State.UNVERIFIED) {
        entry.state = State.FETCHING;
        missing.add(entry);
      }
    }
    for (FilePart part : absent) {
      Entry entry = add(part);
      entry.users++;
      all.add(entry);
      missing.add(entry);
    }
    return new Reservation(all, missing, evicted);
  }

  /**
   * Adds an entry for data that an earlier process may have left on disk. The data is verified on
   * first use.
   *
   * @param checksums the expected checksums of the data, one for each byte range (slice)
   * @return false if the entry does not fit in the cache or is already indexed
   */
  boolean restore(FilePart part, int[] checksums) {
    if (bytes + part.bytes() > bytesMax || has(part)) {
      return false;
    }
    Entry entry = add(part);
    entry.state = State.UNVERIFIED;
    entry.checksums = checksums;
    return true;
  }

  /** Returns all cache entries whose data has been fetched, in eviction order. */
  List<Entry> arrived() {
    return Stream.concat(smallQueue.stream(), mainQueue.stream())
        .filter(entry -> entry.checksums.length > 0)
        .toList();
  }

  private Entry add(FilePart part) {
    Entry entry = new Entry(part);
    copies.computeIfAbsent(part.copy(), unseen -> new HashMap<>()).put(part.id(), entry);
    bytes += entry.bytes;
    if (ghostQueue.remove(new PartKey(part.copy(), part.id()))) {
      mainQueue.add(entry);
    } else {
      smallQueue.add(entry);
      smallQueueBytes += entry.bytes;
    }
    return entry;
  }

  private void remove(Entry entry) {
    Map<Integer, Entry> copy = copies.get(entry.part.copy());
    if (copy != null && copy.remove(entry.part.id(), entry) && copy.isEmpty()) {
      copies.remove(entry.part.copy());
    }
    mainQueue.remove(entry);
    if (smallQueue.remove(entry)) {
      smallQueueBytes -= entry.bytes;
    }
  }

  private @Nullable List<Entry> makeRoom(long needed) {
    long surplus = bytes + needed - bytesMax;
    return surplus > 0 && surplus > idleBytes() ? null : evict(surplus);
  }

  /**
   * Evicts about {@code desired} bytes of cache entries that are not in use, or fewer if there are
   * not enough. The caller must delete the evicted data from disk.
   */
  List<Entry> giveUp(long desired) {
    return evict(Math.min(desired, idleBytes()));
  }

  private List<Entry> evict(long desired) {
    List<Entry> evicted = new ArrayList<>();
    long left = desired;
    while (left > 0) {
      Entry entry = nextVictim();
      remove(entry);
      addGhost(entry);
      bytes -= entry.bytes;
      left -= entry.bytes;
      evicted.add(entry);
    }
    return evicted;
  }

  private long idleBytes() {
    long idle = 0;
    for (Map<Integer, Entry> copy : copies.values()) {
      for (Entry entry : copy.values()) {
        idle +=
            isIdle(entry)
                    && (!entry.part.isBase() || copy.values().stream().allMatch(CacheIndex::isIdle))
                ? entry.bytes
                : 0;
      }
    }
    return idle;
  }

  private static boolean isIdle(Entry entry) {
    return entry.users == 0 && entry.state != State.FETCHING;
  }

  /**
   * Returns whether the entry can be evicted. The entry that holds a file's footer (the base part)
   * is evicted last, because the file's columns are unreadable without it.
   */
  private boolean isEvictable(Entry entry) {
    return isIdle(entry) && (!entry.part.isBase() || copies.get(entry.part.copy()).size() == 1);
  }

  /** Returns the next entry to evict. At least one entry must be evictable. */
  private Entry nextVictim() {
    while (true) {
      Entry young = smallQueue.stream().filter(this::isEvictable).findFirst().orElse(null);
      Entry old = mainQueue.stream().filter(this::isEvictable).findFirst().orElse(null);
      if (young != null && (old == null || smallQueueBytes > SMALL_QUEUE_FRACTION * bytesMax)) {
        if (young.frequency <= 1) {
          return young;
        }
        smallQueue.remove(young);
        smallQueueBytes -= young.bytes;
        young.frequency = 0;
        mainQueue.addLast(young);
      } else if (old != null) {
        if (old.frequency == 0) {
          return old;
        }
        old.frequency--;
        mainQueue.addLast(old);
      } else {
        throw new IllegalStateException(
            "the data file cache found no entry to evict, although it counted enough unused"
                + " bytes");
      }
    }
  }

  private void addGhost(Entry entry) {
    ghostQueue.addLast(new PartKey(entry.part.copy(), entry.part.id()));
    if (ghostQueue.size() > GHOST_ENTRIES_MAX) {
      ghostQueue.removeFirst();
    }
  }

  /**
   * Marks a cache entry as completely fetched.
   *
   * @param checksums the checksums of the fetched data, one for each byte range (slice)
   */
  void arrived(Entry entry, int[] checksums) {
    entry.state = State.CACHED;
    entry.checksums = checksums;
  }

  /** Marks cached entries for checksum verification before their next read. */
  void markUnverified(Collection<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.state == State.CACHED) {
        entry.state = State.UNVERIFIED;
      }
    }
  }

  /**
   * Removes an entry whose fetch was abandoned, so that the next request fetches the data again.
   * The entry's space stays reserved until {@link #freeSpace} is called.
   */
  void giveUp(Entry entry) {
    remove(entry);
  }

  /** Releases the cache space that is still reserved for an entry whose fetch was abandoned. */
  void freeSpace(Entry entry) {
    bytes -= entry.bytes;
  }

  /** Releases reserved space that belongs to no entry. */
  void freeSpace(long extraBytes) {
    bytes -= extraBytes;
  }

  /**
   * Records that one reader no longer uses these cache entries. An entry without readers can be
   * evicted.
   */
  void release(Collection<Entry> taken) {
    taken.forEach(entry -> entry.users--);
  }

  /** Returns whether any reader is using the cache entry. */
  boolean isUsed(Entry entry) {
    return entry.users > 0;
  }
}
