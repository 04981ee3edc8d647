package dev.weir.e2e.acceptance;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An open-loop load generator: calls start at a fixed rate regardless of how long each takes. */
final class SteadyLoad implements AutoCloseable {
  private final Call call;
  private final long periodNanos;
  private final long begun = System.nanoTime();
  private final AtomicInteger created = new AtomicInteger();
  private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
  private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
  private final Thread clock;
  private volatile boolean over;

  /** One call, which throws if the response is wrong. */
  @FunctionalInterface
  interface Call {
    void make(int number) throws Exception;
  }

  /** Starts the given number of calls per second. */
  SteadyLoad(int perSecond, Call call) {
    this.call = call;
    this.periodNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
    this.clock = Thread.ofPlatform().name("load").start(this::run);
  }

  private void run() {
    try {
      while (!over) {
        int number = created.getAndIncrement();
        calls.execute(() -> make(number));
        TimeUnit.NANOSECONDS.sleep(begun + (number + 1) * periodNanos - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void make(int number) {
    double from = seconds();
    try {
      call.make(number);
    } catch (Exception | AssertionError e) {
      failures.add(
          "call %d, from %.1f s to %.1f s: %s"
              .formatted(number, from, seconds(), e.toString().replace('\n', ' ')));
    }
  }

  /** Returns the seconds elapsed since the load started. */
  private double seconds() {
    return (System.nanoTime() - begun) / 1e9;
  }

  int made() {
    return created.get();
  }

  /** Describes the failed calls. The list is complete only after closing. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  /** Stops starting calls and waits for those in progress. */
  @Override
  public void close() throws InterruptedException {
    over = true;
    clock.join();
    calls.close();
  }

  @Override
  public String toString() {
    return "%d calls, %d failed".formatted(made(), failures.size());
  }
}
