package dev.weir.queue;

import java.util.Optional;

/**
 * What the processes of a warehouse share: jobs, locks and messages. Every implementation passes
 * {@code CoordinationContractTest}. Thread-safe.
 */
public interface Coordination extends AutoCloseable {

  /** Work for workers. */
  JobQueue jobs();

  /** Who does what only one may do. */
  Locks locks();

  /** Messages to whoever listens now. */
  Topics topics();

  /** The server that carries them beside the metadata DB; none when that does. */
  default Optional<Carrier> carrier() {
    return Optional.empty();
  }

  @Override
  void close();

  /**
   * How a server is that others look after.
   *
   * @param name for people
   * @param answers whether it does what it is for
   * @param detail in plain words; also what is wrong with one that answers
   */
  record Carrier(String name, boolean answers, String detail) {
    /** The one there is. */
    public static final String REDIS = "Redis";
  }
}
