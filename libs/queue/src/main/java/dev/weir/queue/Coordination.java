package dev.weir.queue;

import java.util.Optional;

/**
 * The jobs, locks and messages that the processes of a warehouse share. Every implementation passes
 * {@code CoordinationContractTest}. Thread-safe.
 */
public interface Coordination extends AutoCloseable {

  /** Returns the job queue. */
  JobQueue jobs();

  /** Returns the distributed locks. */
  Locks locks();

  /** Returns the publish-subscribe topics. */
  Topics topics();

  /** Returns the status of the external backend, or empty if the metadata DB is the backend. */
  default Optional<BackendStatus> backendStatus() {
    return Optional.empty();
  }

  @Override
  void close();

  /**
   * The status of an external coordination backend.
   *
   * @param name the display name
   * @param available whether the backend is operational
   * @param detail a human-readable status, including any warnings about an operational backend
   */
  record BackendStatus(String name, boolean available, String detail) {
    /** The name of the only external backend. */
    public static final String REDIS = "Redis";
  }
}
