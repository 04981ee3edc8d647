package dev.weir.engine.protocol.postgres.wire;

/**
 * The memory that all connections may hold in large messages, prepared statements and portals. Each
 * connection also has a small allowance of its own, so that ordinary statements still run while
 * other clients exhaust the budget. Thread-safe.
 */
public final class MemoryBudget {
  private static final long ALLOWANCE_BYTES = 256 << 10;
  private static final long CONNECTION_BYTES_MAX = 96 << 20;

  private final long bytesMax;
  private long shared;

  public MemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns the bytes that connections hold beyond their allowances. */
  public synchronized long used() {
    return shared;
  }

  public Account open() {
    return new Account();
  }

  /** The memory of one connection. */
  public final class Account {
    private long held;
    private boolean closed;

    private Account() {}

    /** Reserves memory, and returns whether it was available. */
    public boolean tryReserve(long bytes) {
      return bytes == 0 || change(bytes);
    }

    /**
     * Reserves memory.
     *
     * @throws PgException OUT_OF_MEMORY
     */
    public void reserve(long bytes) {
      if (!tryReserve(bytes)) {
        throw new PgException(
            SqlState.OUT_OF_MEMORY,
            "the memory for messages, prepared statements and portals is exhausted",
            "Close prepared statements and portals, send smaller messages, or try again later.");
      }
    }

    public void release(long bytes) {
      boolean unused = tryReserve(-bytes);
    }

    /** Releases everything. Later calls have no effect on the budget. */
    public void close() {
      synchronized (MemoryBudget.this) {
        release(held);
        closed = true;
      }
    }

    private boolean change(long bytes) {
      synchronized (MemoryBudget.this) {
        if (closed) {
          return false;
        }
        long more = excess(held + bytes) - excess(held);
        if (more > 0 && (shared + more > bytesMax || held + bytes > CONNECTION_BYTES_MAX)) {
          return false;
        }
        held += bytes;
        shared += more;
        return true;
      }
    }

    private static long excess(long bytes) {
      return Math.max(0, bytes - ALLOWANCE_BYTES);
    }
  }
}
