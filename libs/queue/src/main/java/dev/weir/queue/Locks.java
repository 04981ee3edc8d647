package dev.weir.queue;

import java.util.Optional;

/** Locks by name that all processes see. Thread-safe. */
public interface Locks {

  /** Takes a lock; none when somebody has it. */
  Optional<Held> tryLock(String name);

  /** A lock that is held for as long as it is renewed. Closing it lets go of it. */
  interface Held extends AutoCloseable {

    /** False when it was not renewed in time, and somebody else may have it. */
    boolean renew();

    @Override
    void close();
  }
}
