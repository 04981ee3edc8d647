package dev.weir.meta.raft;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent reads share one round of polling the Raft group for the read index. At most one
 * round is in progress. Reads that arrive during a round share the next round, because a read may
 * use only a round that started after it. Thread-safe.
 */
final class ReadRounds {
  private final Supplier<OptionalLong> round;
  private @Nullable CompletableFuture<OptionalLong> next;
  private boolean running;

  /**
   * Creates the batcher.
   *
   * @param round polls the group; must finish in bounded time
   */
  ReadRounds(Supplier<OptionalLong> round) {
    this.round = round;
  }

  /** Returns the read index from a polling round that starts after this call. */
  synchronized CompletableFuture<OptionalLong> join() {
    if (next == null) {
      next = new CompletableFuture<>();
    }
    if (!running) {
      running = true;
      Thread.ofVirtual().name("meta-read-round").start(this::run);
    }
    return next;
  }

  private void run() {
    CompletableFuture<OptionalLong> pending = take();
    while (pending != null) {
      runRound(pending);
      pending = take();
    }
  }

  /** Runs one round. A failure is passed to the waiting reads and does not stop later rounds. */
  private void runRound(CompletableFuture<OptionalLong> pending) {
    try {
      pending.complete(round.get());
    } catch (RuntimeException | Error failure) {
      pending.completeExceptionally(failure);
    }
  }

  private synchronized @Nullable CompletableFuture<OptionalLong> take() {
    CompletableFuture<OptionalLong> pending = next;
    next = null;
    running = pending != null;
    return pending;
  }
}
