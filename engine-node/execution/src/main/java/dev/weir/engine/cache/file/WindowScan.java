package dev.weir.engine.cache.file;

import dev.weir.engine.execution.scan.FileStreamer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A scan that fetches its sections into the window. It fetches one more section ahead for each
 * section that it has returned after the first, so that a long scan hides the object store's
 * latency and a short one fetches nothing in vain. Thread-safe.
 */
final class WindowScan implements FileStreamer.Scan {
  private static final int SECTIONS_AHEAD_MAX = 16;

  /** A planned section, with its file if it is being fetched ahead. */
  private static final class Upcoming {
    private final SectionPlan plan;
    private @Nullable SectionFile file;

    private Upcoming(SectionPlan plan) {
      this.plan = plan;
    }
  }

  private final ScanWindow window;
  private final SectionPlanner planner;
  private final BiFunction<SectionPlan, ScanWindow.Slot, SectionFile> fetcher;
  private final Instant deadline;
  private final Runnable check;
  private final Deque<Upcoming> upcoming = new ArrayDeque<>();
  private int returned;
  private boolean closed;

  /**
   * @param fetcher starts fetching a section into a slot
   * @param check throws if the statement has ended
   */
  WindowScan(
      ScanWindow window,
      SectionPlanner planner,
      BiFunction<SectionPlan, ScanWindow.Slot, SectionFile> fetcher,
      Instant deadline,
      Runnable check) {
    this.window = window;
    this.planner = planner;
    this.fetcher = fetcher;
    this.deadline = deadline;
    this.check =
        () -> {
          check.run();
          FetchDeadline.require(deadline);
        };
  }

  @Override
  public FileStreamer.@Nullable Section next() {
    try {
      Upcoming next = take();
      return next == null ? null : await(next);
    } catch (InterruptedException e) {
      throw FileCache.interrupted(e);
    }
  }

  private @Nullable Upcoming take() throws InterruptedException {
    while (true) {
      check.run();
      CompletableFuture<?> footer;
      synchronized (this) {
        if (closed) {
          throw new IllegalStateException("the scan is closed");
        }
        if (!upcoming.isEmpty() || planNext()) {
          returned++;
          return upcoming.removeFirst();
        }
        footer = planner.pending();
      }
      if (footer == null) {
        return null;
      }
      FetchDeadline.await(footer, deadline, check);
    }
  }

  private boolean planNext() {
    SectionPlan plan = planner.next();
    return plan != null && upcoming.add(new Upcoming(plan));
  }

  private SectionFile await(Upcoming next) throws InterruptedException {
    SectionFile file =
        next.file != null && next.file.claim()
            ? next.file
            : fetcher.apply(
                next.plan, window.reserve(next.plan.content(), next.plan.bytes(), check));
    boolean done = false;
    try {
      fetchAhead();
      FetchDeadline.await(file.completion(), deadline, check);
      done = true;
      return file;
    } finally {
      if (!done) {
        file.close();
      }
    }
  }

  private synchronized void fetchAhead() {
    boolean more = !closed;
    while (more && upcoming.size() < Math.min(returned - 1, SECTIONS_AHEAD_MAX)) {
      more = planNext();
    }
    for (Upcoming section : upcoming) {
      if (section.file == null) {
        ScanWindow.Slot slot = window.reserveAhead(section.plan.content(), section.plan.bytes());
        if (slot == null) {
          return;
        }
        section.file = fetcher.apply(section.plan, slot);
        slot.reclaimWith(section.file::close);
      }
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    for (Upcoming section : upcoming) {
      if (section.file != null) {
        section.file.close();
      }
    }
    upcoming.clear();
  }
}
