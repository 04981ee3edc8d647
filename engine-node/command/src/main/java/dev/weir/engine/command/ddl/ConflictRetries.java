package dev.weir.engine.command.ddl;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.WriteStep;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Retries a statement, including its existence and privilege checks, when a concurrent statement
 * changed its target before the commit. Thread-safe.
 */
public final class ConflictRetries {
  /**
   * Maximum number of retries of one statement. Retries within this process hold a lock, so only
   * conflicts with other gateway processes can reach this limit.
   */
  private static final int RETRIES_MAX = 10;

  static final RetryPolicy<Object> MISSING_TABLE = on(ErrorCode.TABLE_NOT_FOUND);
  private static final RetryPolicy<Object> CHANGED = on(ErrorCode.COMMIT_CONFLICT);
  private static final RetryPolicy<Object> CREATED =
      on(ErrorCode.COMMIT_CONFLICT, ErrorCode.ALREADY_EXISTS);
  private static final RetryPolicy<Object> DROPPED =
      on(ErrorCode.COMMIT_CONFLICT, ErrorCode.TABLE_NOT_FOUND);

  private final LoadingCache<String, Lock> locks =
      Caffeine.newBuilder().weakValues().build(name -> new ReentrantLock(true));

  private static RetryPolicy<Object> on(ErrorCode... races) {
    return Retries.when(WeirException.class, failure -> Set.of(races).contains(failure.code()))
        .withMaxRetries(RETRIES_MAX)
        .build();
  }

  public CommandOutput run(
      Descriptor statement, QueryContext context, WriteStep<CommandOutput> attempt)
      throws InterruptedException {
    AtomicBoolean retry = new AtomicBoolean();
    Retries.InterruptibleAttempt<CommandOutput, RuntimeException> next =
        () ->
            retry.getAndSet(true) ? runLocked(statement.target(), context, attempt) : attempt.run();
    return switch (statement.retry()) {
      case NEVER -> attempt.run();
      case IF_CHANGED -> Retries.getInterruptibly(CHANGED, next);
      case IF_CHANGED_OR_CREATED -> Retries.getInterruptibly(CREATED, next);
      case IF_CHANGED_OR_DROPPED -> Retries.getInterruptibly(DROPPED, next);
    };
  }

  private CommandOutput runLocked(
      Target target, QueryContext context, WriteStep<CommandOutput> attempt)
      throws InterruptedException {
    Object name =
        target instanceof Target.Table table
            ? TableAccess.qualified(table.name(), context)
            : target;
    Lock lock = locks.get(name.toString().toLowerCase(Locale.ROOT));
    lock.lockInterruptibly();
    try {
      return attempt.run();
    } finally {
      lock.unlock();
    }
  }
}
