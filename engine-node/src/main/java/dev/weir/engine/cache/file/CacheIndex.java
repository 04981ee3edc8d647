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
 * Which parts of data files are in the cache, who needs them, and which have to go for others;
 * never one that is in use. Room is taken when a part is asked for, not when it has come. Knows
 * nothing of disks. Not thread-safe.
 *
 * <p>What goes is decided as S3-FIFO does (Yang and others, "FIFO queues are all you need for cache
 * eviction", SOSP 2023): what is new has a tenth of the room to be needed again in, so that one
 * statement over a large table does not drive out what others keep reading.
 */
final class CacheIndex {
  /** The share of the room in which a new part has to be needed again. */
  private static final double NEW_SHARE = 0.1;

  /** Beyond it, being needed once more counts nothing. */
  private static final int USES_MAX = 3;

  /** Parts that went and would not be new when they came again. */
  private static final int REMEMBERED_MAX = 10_000;

  private enum State {
    COMING,
    HERE,
    /** On the disk, but to be looked at before anybody reads it. */
    DOUBTED
  }

  /** A part that is in the cache or on its way. Changed only by the index. */
  static final class Entry {
    private final FilePart part;
    private final long bytes;
    private State state = State.COMING;
    private int users;
    private int uses;

    /** Checksums of its slices, once it has come. */
    private int[] sums = new int[0];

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

    /** Checksums that its slices had when it came; none when it never did. */
    int[] sums() {
      return sums;
    }
  }

  /**
   * What was taken for one user.
   *
   * @param wanted all of it
   * @param missing those of it that are to be fetched
   * @param evicted whose bytes are to be deleted before
   */
  record Taken(List<Entry> wanted, List<Entry> missing, List<Entry> evicted) {}

  private record Name(Copy copy, int id) {}

  private long bytesMax;
  private final Map<Copy, Map<Integer, Entry>> copies = new HashMap<>();

  /** Those that were not needed again yet, the oldest first; and the others. */
  private final SequencedSet<Entry> fresh = new LinkedHashSet<>();

  private final SequencedSet<Entry> proven = new LinkedHashSet<>();
  private final SequencedSet<Name> gone = new LinkedHashSet<>();
  private long bytes;
  private long freshBytes;

  CacheIndex(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** How much there may be. */
  long bytesMax() {
    return bytesMax;
  }

  /** Sets another limit. Nothing goes before somebody needs room or has it given up. */
  void limit(long bytesMost) {
    bytesMax = bytesMost;
  }

  /** Bytes of all parts, those on their way and those that are being given up included. */
  long bytes() {
    return bytes;
  }

  /** Whether there is anything of a copy. */
  boolean hasAnyOf(Copy copy) {
    return copies.containsKey(copy);
  }

  /** Whether a part is here or on its way. */
  boolean has(FilePart part) {
    return find(part) != null;
  }

  private @Nullable Entry find(FilePart part) {
    return copies.getOrDefault(part.copy(), Map.of()).get(part.id());
  }

  /**
   * Takes parts of a copy that have come once, for somebody who can do without.
   *
   * @param ids each once
   * @return null when one of them is not here
   */
  @Nullable List<Entry> lend(Copy copy, Collection<Integer> ids) {
    Map<Integer, Entry> parts = copies.getOrDefault(copy, Map.of());
    List<Entry> lent = new ArrayList<>();
    for (Integer id : ids) {
      Entry entry = parts.get(id);
      if (entry == null || entry.sums.length == 0) {
        return null;
      }
      lent.add(entry);
    }
    lent.forEach(entry -> entry.users++);
    return lent;
  }

  /**
   * Takes all of those parts for one user, or nothing at all when there is no room beside those
   * that others use.
   *
   * @param wanted each once
   */
  @Nullable Taken take(Collection<FilePart> wanted) {
    List<Entry> all = new ArrayList<>();
    List<FilePart> absent = new ArrayList<>();
    long needed = 0;
    for (FilePart part : wanted) {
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
      entry.uses = Math.min(USES_MAX, entry.uses + 1);
      if (entry.state == State.DOUBTED) {
        entry.state = State.COMING;
        missing.add(entry);
      }
    }
    for (FilePart part : absent) {
      Entry entry = add(part);
      entry.users++;
      all.add(entry);
      missing.add(entry);
    }
    return new Taken(all, missing, evicted);
  }

  /**
   * Adds a part that may be on the disk from before; it is looked at when it is needed.
   *
   * @param sums of its slices
   * @return false when there is no room
   */
  boolean restore(FilePart part, int[] sums) {
    if (bytes + part.bytes() > bytesMax || has(part)) {
      return false;
    }
    Entry entry = add(part);
    entry.state = State.DOUBTED;
    entry.sums = sums;
    return true;
  }

  /** All that has come, those first that would go first. */
  List<Entry> arrived() {
    return Stream.concat(fresh.stream(), proven.stream())
        .filter(entry -> entry.sums.length > 0)
        .toList();
  }

  private Entry add(FilePart part) {
    Entry entry = new Entry(part);
    copies.computeIfAbsent(part.copy(), unseen -> new HashMap<>()).put(part.id(), entry);
    bytes += entry.bytes;
    if (gone.remove(new Name(part.copy(), part.id()))) {
      proven.add(entry);
    } else {
      fresh.add(entry);
      freshBytes += entry.bytes;
    }
    return entry;
  }

  private void remove(Entry entry) {
    Map<Integer, Entry> copy = copies.get(entry.part.copy());
    if (copy != null && copy.remove(entry.part.id(), entry) && copy.isEmpty()) {
      copies.remove(entry.part.copy());
    }
    proven.remove(entry);
    if (fresh.remove(entry)) {
      freshBytes -= entry.bytes;
    }
  }

  private @Nullable List<Entry> makeRoom(long needed) {
    long surplus = bytes + needed - bytesMax;
    return surplus > 0 && surplus > idleBytes() ? null : evict(surplus);
  }

  /** Lets go so many bytes, or what there is that nobody uses; their bytes are to be deleted. */
  List<Entry> giveUp(long wanted) {
    return evict(Math.min(wanted, idleBytes()));
  }

  private List<Entry> evict(long wanted) {
    List<Entry> evicted = new ArrayList<>();
    long left = wanted;
    while (left > 0) {
      Entry entry = next();
      remove(entry);
      remember(entry);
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
    return entry.users == 0 && entry.state != State.COMING;
  }

  /** The base of a copy goes after all else of it, which is worth nothing without. */
  private boolean canGo(Entry entry) {
    return isIdle(entry) && (!entry.part.isBase() || copies.get(entry.part.copy()).size() == 1);
  }

  /** The one that goes next; there is one. */
  private Entry next() {
    while (true) {
      Entry young = fresh.stream().filter(this::canGo).findFirst().orElse(null);
      Entry old = proven.stream().filter(this::canGo).findFirst().orElse(null);
      if (young != null && (old == null || freshBytes > NEW_SHARE * bytesMax)) {
        if (young.uses <= 1) {
          return young;
        }
        fresh.remove(young);
        freshBytes -= young.bytes;
        young.uses = 0;
        proven.addLast(young);
      } else if (old != null) {
        if (old.uses == 0) {
          return old;
        }
        old.uses--;
        proven.addLast(old);
      } else {
        throw new IllegalStateException("nothing can go, though enough is idle");
      }
    }
  }

  private void remember(Entry entry) {
    gone.addLast(new Name(entry.part.copy(), entry.part.id()));
    if (gone.size() > REMEMBERED_MAX) {
      gone.removeFirst();
    }
  }

  /**
   * A part has come.
   *
   * @param sums of its slices
   */
  void arrived(Entry entry, int[] sums) {
    entry.state = State.HERE;
    entry.sums = sums;
  }

  /** What of those parts is here is looked at before it is read again. */
  void doubt(Collection<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.state == State.HERE) {
        entry.state = State.DOUBTED;
      }
    }
  }

  /** The part will not come; whoever asks again has it fetched again. Its room is not free yet. */
  void giveUp(Entry entry) {
    remove(entry);
  }

  /** Nothing of a part that was given up is on the disk any more. */
  void forget(Entry entry) {
    bytes -= entry.bytes;
  }

  /** One user needs those parts no longer. */
  void release(Collection<Entry> taken) {
    taken.forEach(entry -> entry.users--);
  }

  /** Whether somebody needs it. */
  boolean isUsed(Entry entry) {
    return entry.users > 0;
  }
}
