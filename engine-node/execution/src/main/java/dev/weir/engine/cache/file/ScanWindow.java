package dev.weir.engine.cache.file;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The space of the file cache that all streaming scans of a node share. Performs no I/O.
 * Thread-safe.
 *
 * <p>Scans cannot deadlock. A thread waits for a slot only while it holds none, and every slot is
 * either about to be read or can be reclaimed by the thread that has waited longest.
 */
final class ScanWindow {
  /** How often a waiting thread checks whether its statement has ended. */
  static final long CHECK_INTERVAL_MILLIS = 50;

  /** Share of the window above which nothing is fetched ahead, so that little is fetched twice. */
  private static final double READ_AHEAD_SHARE = 0.8;

  /** The rest of the cache, which lends space for a row group that is larger than the window. */
  interface Overflow {
    /**
     * Takes space without waiting.
     *
     * @param totalBytes the size of the row group
     * @throws dev.weir.contracts.error.WeirException DISK_FULL
     */
    void borrow(long bytes, long totalBytes);

    void restore(long bytes);
  }

  private final long capacity;
  private final Overflow overflow;
  private final ReentrantLock lock = new ReentrantLock();

  private final Set<Slot> slots = new LinkedHashSet<>();
  private final Set<String> names = new HashSet<>();
  private final Deque<Condition> waiting = new ArrayDeque<>();
  private long used;

  ScanWindow(long capacity, Overflow overflow) {
    this.capacity = capacity;
    this.overflow = overflow;
  }

  long capacity() {
    return capacity;
  }

  /** Returns a slot for data that is not needed yet, or null if space is short. */
  @Nullable Slot reserveAhead(String content, long bytes) {
    lock.lock();
    try {
      return waiting.isEmpty() && used + bytes <= READ_AHEAD_SHARE * capacity
          ? add(content, bytes, true)
          : null;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for a slot, in arrival order.
   *
   * @param content identifies the bytes that the slot will hold
   * @param check throws to end the wait
   */
  Slot reserve(String content, long bytes, Runnable check) throws InterruptedException {
    Condition self = lock.newCondition();
    lock.lock();
    try {
      waiting.addLast(self);
      while (true) {
        check.run();
        boolean turn = waiting.peekFirst() == self;
        if (turn && (used + bytes <= capacity || slots.isEmpty())) {
          if (bytes > capacity) {
            overflow.borrow(bytes - capacity, bytes);
          }
          return add(content, bytes, false);
        }
        if (!turn || !reclaim()) {
          boolean ignored = self.await(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
      }
    } finally {
      waiting.remove(self);
      wakeFirst();
      lock.unlock();
    }
  }

  /**
   * Frees one slot, preferably the one that was fetched ahead last. Releases the lock meanwhile.
   */
  private boolean reclaim() {
    Slot victim = null;
    for (Slot slot : slots) {
      if (slot.reclaimer != null && (victim == null || slot.ahead)) {
        victim = slot;
      }
    }
    Runnable reclaimer = victim == null ? null : victim.reclaimer;
    if (victim == null || reclaimer == null) {
      return false;
    }
    victim.reclaimer = null;
    lock.unlock();
    try {
      reclaimer.run();
    } finally {
      lock.lock();
    }
    return true;
  }

  private void wakeFirst() {
    Condition first = waiting.peekFirst();
    if (first != null) {
      first.signal();
    }
  }

  private Slot add(String content, long bytes, boolean ahead) {
    int copy = 0;
    while (!names.add(content + "-" + copy)) {
      copy++;
    }
    Slot slot = new Slot(content + "-" + copy, bytes, ahead);
    slots.add(slot);
    used += bytes;
    return slot;
  }

  /** Reserved space for one local file. */
  final class Slot {
    private final String name;
    private final long bytes;
    private boolean ahead;
    private @Nullable Runnable reclaimer;

    private Slot(String name, long bytes, boolean ahead) {
      this.name = name;
      this.bytes = bytes;
      this.ahead = ahead;
    }

    /**
     * Returns a file name that no other open slot has. A name always stands for the same content,
     * so nothing that DuckDB caches by path can be stale.
     */
    String name() {
      return name;
    }

    /** Sets the action with which another thread can make the holder release the slot. */
    void reclaimWith(Runnable action) {
      lock.lock();
      try {
        reclaimer = action;
        wakeFirst();
      } finally {
        lock.unlock();
      }
    }

    /** Marks a slot that was fetched ahead as needed. Returns false if it has been reclaimed. */
    boolean claim() {
      lock.lock();
      try {
        boolean intact = reclaimer != null;
        reclaimer = null;
        ahead = false;
        return intact;
      } finally {
        lock.unlock();
      }
    }

    /** Frees the space. Idempotent. */
    void release() {
      lock.lock();
      try {
        if (slots.remove(this)) {
          names.remove(name);
          used -= bytes;
          if (bytes > capacity) {
            overflow.restore(bytes - capacity);
          }
          wakeFirst();
        }
      } finally {
        lock.unlock();
      }
    }
  }
}
