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
 * Tracks the cached parts of data files and their users, and chooses parts to evict. A part in use
 * is never evicted. Space is reserved when a part is requested, not when it arrives. Performs no
 * I/O. Not thread-safe.
 *
 * <p>Eviction follows S3-FIFO (Yang et al., "FIFO queues are all you need for cache eviction", SOSP
 * 2023): new parts enter a small queue of a tenth of the capacity and are promoted only if reused,
 * so one scan of a large table does not evict frequently read data.
 */
final class CacheIndex {
  /** Fraction of the capacity for the small queue, which holds new parts until they are reused. */
  private static final double SMALL_QUEUE_FRACTION = 0.1;

  /** Cap on an entry's access frequency counter. */
  private static final int FREQUENCY_MAX = 3;

  /**
   * Size of the ghost queue: recently evicted parts, which enter the main queue directly if
   * requested again.
   */
  private static final int GHOST_ENTRIES_MAX = 10_000;

  private enum State {
    FETCHING,
    CACHED,
    /** On disk, but its checksums must be verified before the next read. */
    UNVERIFIED
  }

  /** A part that is cached or being fetched. Only the index modifies it. */
  static final class Entry {
    private final FilePart part;
    private final long bytes;
    private State state = State.FETCHING;
    private int users;
    private int frequency;

    /** Checksums of the part's slices; empty until the part has been fetched. */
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

    /** Returns the slice checksums computed when the part was fetched; empty if it never was. */
    int[] checksums() {
      return checksums;
    }
  }

  /**
   * The entries reserved for one user.
   *
   * @param desired all requested entries
   * @param missing the entries that must be fetched or verified
   * @param evicted the entries whose bytes must be deleted before fetching
   */
  record Reservation(List<Entry> desired, List<Entry> missing, List<Entry> evicted) {}

  private record PartKey(LocalCopy copy, int id) {}

  private long bytesMax;
  private final Map<LocalCopy, Map<Integer, Entry>> copies = new HashMap<>();

  /** The S3-FIFO queues, oldest first: small (not reused yet), main and ghost. */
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

  /** Sets the size limit. Nothing is evicted until space is needed or eviction is requested. */
  void limit(long newBytesMax) {
    bytesMax = newBytesMax;
  }

  /**
   * Returns the size of all parts, including parts being fetched and abandoned parts still on disk.
   */
  long bytes() {
    return bytes;
  }

  /** Returns whether the index has any part of the copy. */
  boolean hasAnyOf(LocalCopy copy) {
    return copies.containsKey(copy);
  }

  /** Returns whether the part is cached or being fetched. */
  boolean has(FilePart part) {
    return find(part) != null;
  }

  private @Nullable Entry find(FilePart part) {
    return copies.getOrDefault(part.copy(), Map.of()).get(part.id());
  }

  /**
   * Pins parts that have already been fetched, without counting an access or starting a fetch.
   *
   * @param ids distinct part IDs
   * @return null if any part is not cached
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
   * Reserves all parts for one user. Reserves nothing and returns null if the parts in use leave
   * too little space.
   *
   * @param desired distinct parts
   */
  @Nullable Reservation reserve(Collection<FilePart> desired) {
    List<Entry> all = new ArrayList<>();
    List<FilePart> absent = new ArrayList<>();
    long needed = 0;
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
   * Adds a part that an earlier process may have left on disk. It is verified on first use.
   *
   * @param checksums checksums of the part's slices
   * @return false if the part does not fit or is already indexed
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

  /** Returns all fetched entries in eviction order. */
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
   * Evicts up to about {@code desired} bytes of idle entries. The caller must delete their bytes
   * from disk.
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

  /** The base part of a copy is evicted last, because the other parts are unreadable without it. */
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
        throw new IllegalStateException("no entry is evictable although enough bytes are idle");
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
   * Marks a part as fetched.
   *
   * @param checksums checksums of the part's slices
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
   * Abandons a fetch, so that the next request fetches the part again. Its space stays reserved
   * until {@link #freeSpace}.
   */
  void giveUp(Entry entry) {
    remove(entry);
  }

  /** Frees the space of an abandoned entry. */
  void freeSpace(Entry entry) {
    bytes -= entry.bytes;
  }

  /** Releases one user's pin on the entries. */
  void release(Collection<Entry> taken) {
    taken.forEach(entry -> entry.users--);
  }

  /** Returns whether any user has pinned the entry. */
  boolean isUsed(Entry entry) {
    return entry.users > 0;
  }
}
