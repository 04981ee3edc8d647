package dev.weir.engine.stream.source;

/**
 * Reads changes from one kind of external system and commits them, together with their offsets, to
 * tables. Implementations are stateless: all progress is stored in table properties.
 */
public interface StreamSource {
  /**
   * Reads and commits until the thread is interrupted or a failure occurs. A failure that only a
   * user can fix must occur again on the next call, because the runner retries it.
   *
   * @throws dev.weir.contracts.error.WeirException with a message and hint that contain no secret;
   *     see {@link StreamErrors#isTransient}
   */
  void run(SourceContext context) throws InterruptedException;

  /**
   * Releases the resources that the external system holds for {@link SourceContext#id}, such as a
   * replication slot. Must be idempotent, because it is retried until it returns.
   */
  default void drop(SourceContext context) throws InterruptedException {}
}
