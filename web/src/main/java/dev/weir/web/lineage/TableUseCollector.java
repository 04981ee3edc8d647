package dev.weir.web.lineage;

import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.lineage.TableUseRepository;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the gateways' in-memory records of table reads and writes to the metadata DB, every few
 * seconds and on demand. Every web server runs a collector, but each use is counted once.
 * Thread-safe.
 */
public final class TableUseCollector implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableUseCollector.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final QueryGateway gateway;
  private final TableUseRepository repository;
  private final PeriodicTask task;

  public TableUseCollector(QueryGateway gateway, TableUseRepository repository) {
    this.gateway = gateway;
    this.repository = repository;
    this.task = PeriodicTask.every("table-uses", INTERVAL, this::store).start();
  }

  /** Stores new usage records. Failures are logged, and the next run retries. */
  void collect() {
    task.runOnce();
  }

  private synchronized void store() {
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
  }

  /**
   * Collects the remaining records. Must be called before the gateway and the database are closed.
   */
  @Override
  public void close() {
    task.close();
    try {
      store();
    } catch (RuntimeException e) {
      LOG.warn("failed to collect table usage at shutdown", e);
    }
  }
}
