package dev.weir.e2e.acceptance;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A client that inserts rows one at a time and records which were acknowledged. A failed insert is
 * not retried, because its outcome is unknown.
 */
final class InsertLoad implements AutoCloseable {
  private final Supplier<AcceptanceRestClient> connections;
  private final Set<Long> acknowledged = new ConcurrentSkipListSet<>();
  private final Thread thread;
  private volatile boolean over;
  private volatile long failures;
  private long next;

  /**
   * Starts inserting.
   *
   * @param connections opens a connection; called again after a failure
   * @param first ID of the first row
   */
  InsertLoad(Supplier<AcceptanceRestClient> connections, long first) {
    this.connections = connections;
    this.next = first;
    this.thread = Thread.ofPlatform().name("inserts").start(this::run);
  }

  private void run() {
    while (!over) {
      try (AcceptanceRestClient client = connections.get()) {
        while (!over) {
          long id = next++;
          client.sql("INSERT INTO written VALUES (" + id + ")");
          acknowledged.add(id);
        }
      } catch (Exception | AssertionError e) {
        failures++;
        pause();
      }
    }
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(200);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the given number of additional rows are acknowledged. */
  void awaitMore(int rows) throws InterruptedException {
    int target = acknowledged.size() + rows;
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    while (acknowledged.size() < target) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("inserts are not making progress: %d failed".formatted(failures));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Returns the IDs of the acknowledged rows. */
  Set<Long> acknowledged() {
    return acknowledged;
  }

  /** Returns the number of failed statements. */
  long failures() {
    return failures;
  }

  @Override
  public void close() throws InterruptedException {
    over = true;
    thread.join();
  }
}
