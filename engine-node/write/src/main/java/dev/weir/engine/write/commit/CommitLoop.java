package dev.weir.engine.write.commit;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.WriteStep;
import dev.weir.storage.iceberg.LocationGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.exceptions.CommitFailedException;

/**
 * Commits changes that are valid for exactly one state of a table. The writers of this process take
 * turns per table; a writer that loses to another process reloads the table and tries again, with
 * {@link CommitPriority} if it keeps losing. Thread-safe.
 */
public final class CommitLoop {
  private static final long PAUSE_MILLIS_MAX = 100;

  private final LoadingCache<UUID, Lock> locks =
      Caffeine.newBuilder().weakValues().build(table -> new ReentrantLock(true));
  private final String process = UUID.randomUUID().toString();
  private final int attemptsMax;

  public CommitLoop(int attemptsMax) {
    this.attemptsMax = attemptsMax;
  }

  /** One attempt to commit. */
  @FunctionalInterface
  public interface Attempt<T> {
    /**
     * @param pinned the table in its latest state; a commit through it fails if the table has
     *     changed since
     */
    T run(Table pinned) throws InterruptedException;
  }

  /** Refreshes {@code table} and runs the attempt, until no concurrent commit gets ahead of it. */
  public <T> T commit(Table table, QueryContext context, Attempt<T> attempt)
      throws InterruptedException {
    return commit(table, CommitLoop::refresh, context, attempt);
  }

  /** Like {@link #commit(Table, QueryContext, Attempt)}, with another way to refresh the table. */
  public <T> T commit(
      Table table, Consumer<Table> refresh, QueryContext context, Attempt<T> attempt)
      throws InterruptedException {
    return exclusively(
        table,
        () -> {
          try (CommitPriority priority = priority(table, context)) {
            for (int number = 1; ; number++) {
              refresh.accept(table);
              priority.awaitTurn(number - 1);
              try {
                return attempt.run(PinnedOperations.pin(table));
              } catch (PinnedOperations.StaleException stale) {
                if (number >= attemptsMax) {
                  throw stale;
                }
                pause(number);
              }
            }
          }
        });
  }

  /**
   * Runs a statement that reads the rows it changes, and runs it again if a concurrent commit
   * changed one of them. During a repeated run no other writer of this process commits, so the
   * statement cannot starve.
   *
   * @param load loads the table's latest state
   */
  public <T> T untilNoConflict(Supplier<Table> load, QueryContext context, Attempt<T> statement)
      throws InterruptedException {
    Table table = load.get();
    AtomicLong startNanos = new AtomicLong();
    Attempt<T> timed =
        loaded -> {
          startNanos.set(System.nanoTime());
          return statement.run(loaded);
        };
    for (int number = 1; ; number++) {
      try {
        int lost = number - 1;
        if (lost == 0) {
          return timed.run(table);
        }
        Duration lastRun = Duration.ofNanos(System.nanoTime() - startNanos.get());
        return exclusively(table, () -> runAgain(load.get(), context, lost, lastRun, timed));
      } catch (RuntimeException failure) {
        if (!(failure instanceof RowConflictException) || number >= attemptsMax) {
          throw CommitFailures.of(failure, "commit to " + table.name());
        }
        pause(number - 1);
      }
    }
  }

  private <T> T runAgain(
      Table table, QueryContext context, int lost, Duration lastRun, Attempt<T> statement)
      throws InterruptedException {
    try (CommitPriority priority = priority(table, context)) {
      priority.awaitTurn(lost, lastRun);
      return statement.run(table);
    }
  }

  private CommitPriority priority(Table table, QueryContext context) {
    // A statement in a transaction commits to a private copy of the table.
    return priority(context.caller().inTransaction() ? List.of() : List.of(table));
  }

  /** Returns the priority of one writer, which must hold this process's turn for the tables. */
  public CommitPriority priority(List<Table> tables) {
    return new CommitPriority(process, tables);
  }

  private <T> T exclusively(Table table, WriteStep<T> step) throws InterruptedException {
    return exclusively(List.of(table.uuid()), step);
  }

  /** Takes the turn of several tables, in a fixed order so that callers cannot deadlock. */
  public <T> T exclusively(List<UUID> tables, WriteStep<T> step) throws InterruptedException {
    List<Lock> held = new ArrayList<>();
    try {
      for (UUID table : tables.stream().sorted().toList()) {
        Lock lock = locks.get(table);
        lock.lockInterruptibly();
        held.add(lock);
      }
      return step.run();
    } finally {
      held.forEach(Lock::unlock);
    }
  }

  /** Reloads the table, and reports a conflict if another table has taken its name. */
  public static void refresh(Table table) {
    UUID before = table.uuid();
    var unused = refresh(((HasTableOperations) table).operations());
    if (!before.equals(table.uuid())) {
      throw new CommitFailedException("the table was dropped and created again");
    }
    LocationGuard.of(table).requireManifests(table.currentSnapshot(), table.io());
  }

  /** Reloads a table's metadata, and reports a conflict if the catalog finds another table. */
  public static TableMetadata refresh(TableOperations operations) {
    try {
      return operations.refresh();
    } catch (IllegalStateException replaced) {
      // Iceberg's clients compare the UUIDs themselves and have no specific exception for it.
      if (!String.valueOf(replaced.getMessage()).contains("UUID")) {
        throw replaced;
      }
      throw new CommitFailedException(replaced, "the table was dropped and created again");
    }
  }

  /** Waits for a random time that grows with the number of lost attempts. */
  private static void pause(int lost) throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextLong(1 + Math.min(PAUSE_MILLIS_MAX, 10L * lost)));
  }
}
