package dev.weir.e2e.acceptance;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Clients that continuously run distinct queries, so that no result comes from the cache. */
final class QueryLoad implements AutoCloseable {
  private final Supplier<AcceptanceRestClient> connections;
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger responded = new AtomicInteger();
  private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean over;

  /** Starts the given number of concurrent clients. */
  QueryLoad(Supplier<AcceptanceRestClient> connections, int clients) {
    this.connections = connections;
    for (int i = 0; i < clients; i++) {
      threads.add(Thread.ofPlatform().name("queries-" + i).start(this::run));
    }
  }

  private void run() {
    try (AcceptanceRestClient client = connections.get()) {
      while (!over) {
        int number = next.incrementAndGet();
        String rows =
            client
                .sql(
                    "SELECT %d + count(*) FROM range(20000) a, range(3000) b".formatted(number)
                        + " WHERE (a.range + b.range) % 4 = 1")
                .toString();
        if (!rows.equals("[[" + (number + 15_000_000) + "]]")) {
          failures.add("wrong result for query " + number + ": " + rows);
        }
        responded.incrementAndGet();
      }
    } catch (Exception | AssertionError e) {
      failures.add(e.toString());
    }
  }

  /** Waits until the given number of additional queries have succeeded. */
  void awaitMore(int queries) throws InterruptedException {
    int target = responded.get() + queries;
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    while (responded.get() < target) {
      if (System.nanoTime() > deadline || !failures.isEmpty()) {
        throw new AssertionError(
            "queries are not making progress: %d of %d completed, failures %s"
                .formatted(responded.get() - target + queries, queries, failures));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Describes the queries that failed or returned a wrong result. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() throws InterruptedException {
    over = true;
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
