package dev.weir.queue;

import java.util.Optional;

/** Named locks shared by all processes. Thread-safe. */
public interface Locks {

  /** Acquires a lock, or returns empty if it is already held. */
  Optional<Held> tryLock(String name);

  /** An acquired lock, held as long as it is renewed. Closing it releases the lock. */
  interface Held extends AutoCloseable {

    /**
     * Renews the lease. Returns false if it has expired, in which case another process may hold the
     * lock.
     */
    boolean renew();

    @Override
    void close();
  }
}
