package dev.weir.web.lineage;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.database.lineage.TableUseRepository;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the gateways' in-memory records of table reads and writes to the metadata DB, every few
 * seconds and on demand. Every web server runs a collector, but each use is counted once.
 * Thread-safe.
 */
public final class TableUseCollector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableUseCollector.class);
  private static final long INTERVAL_SECONDS = 10;

  private final QueryGateway gateway;
  private final TableUseRepository repository;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("table-uses").factory());

  public TableUseCollector(QueryGateway gateway, TableUseRepository repository) {
    this.gateway = gateway;
    this.repository = repository;
    var unused =
        timer.scheduleWithFixedDelay(
            this::collect, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  /** Stores new usage records. Failures are logged, and the next run retries. */
  synchronized void collect() {
    try {
      Map<String, Long> known = repository.findLastAggregated();
      for (TableUseLog log : gateway.listTableUses(known)) {
        long position = known.getOrDefault(log.id(), 0L);
        repository.add(log, position);
        long missed = log.uses().isEmpty() ? 0 : log.uses().getFirst().number() - position - 1;
        if (missed > 0) {
          LOG.atWarn()
              .addKeyValue("entries", missed)
              .log("a gateway evicted table usage entries before they were collected");
        }
      }
    } catch (WeirException e) {
      LOG.atWarn().addKeyValue("code", e.code()).setCause(e).log("failed to collect table usage");
    } catch (RuntimeException e) {
      // An uncaught exception would cancel the scheduled task.
      LOG.atError().setCause(e).log("failed to collect table usage");
    }
  }

  /**
   * Collects the remaining records. Must be called before the gateway and the database are closed.
   */
  @Override
  public void close() {
    timer.shutdownNow();
    collect();
  }
}
