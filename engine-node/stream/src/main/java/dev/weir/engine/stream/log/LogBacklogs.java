package dev.weir.engine.stream.log;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ListActiveLogsRequest;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.engine.command.Backlogs;
import dev.weir.engine.write.table.CommitFailures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Applies backlogs for the statements of one gateway. It needs no lease, because appliers of a
 * table may run side by side. Thread-safe.
 */
public final class LogBacklogs implements Backlogs {
  private final MetaStreamCalls meta;
  private final ListActiveLogsRequest request;
  private final LogAppliers.Dependencies services;

  /** By table UUID. The statements that wait for a lock share the next commit. */
  private final LoadingCache<String, Lock> locks =
      Caffeine.newBuilder().weakValues().build(table -> new ReentrantLock(true));

  LogBacklogs(MetaStreamCalls meta, String tenant, LogAppliers.Dependencies services) {
    this.meta = meta;
    this.request = ListActiveLogsRequest.newBuilder().setTenant(tenant).build();
    this.services = services;
  }

  @Override
  public List<LogStatus> list() {
    return meta.call(stub -> stub.listActiveLogs(request)).getLogsList().stream()
        .filter(log -> log.getAppended().getSequence() > log.getApplied().getSequence())
        .toList();
  }

  @Override
  public boolean apply(LogStatus log, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    Lock lock = locks.get(log.getTable().getUuid());
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              new LogApplier(meta, services, log).drain();
              return true;
            });
    if (!lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      // In standalone mode, the applier's thread calls DuckDB.
      Thread.ofPlatform().daemon().name("log-drain").start(task);
      return task.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException slow) {
      return false;
    } catch (ExecutionException failure) {
      throw CommitFailures.of(
          failure.getCause() instanceof RuntimeException cause
              ? cause
              : new IllegalStateException(failure),
          "apply streamed rows");
    } finally {
      lock.unlock();
      task.cancel(true);
    }
  }
}
