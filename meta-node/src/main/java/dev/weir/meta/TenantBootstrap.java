package dev.weir.meta;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.meta.service.TenantStore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the group's first tenant: synchronously on a single node, or in the background if the
 * node must wait for other members. Every member tries, and one succeeds.
 */
final class TenantBootstrap implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TenantBootstrap.class);

  private final AtomicBoolean stopped = new AtomicBoolean();

  private TenantBootstrap() {}

  static TenantBootstrap start(TenantStore tenants, MetaConfig config) {
    if (config.isSingleNode()) {
      tenants.create(config.bootstrap());
      return new TenantBootstrap();
    }
    TenantBootstrap waiting = new TenantBootstrap();
    Thread.ofVirtual()
        .name("meta-bootstrap")
        .start(() -> waiting.createUntilDone(tenants, config.bootstrap()));
    return waiting;
  }

  /**
   * Retries until the tenant exists. Each attempt waits for a leader for up to the write timeout.
   */
  private void createUntilDone(TenantStore tenants, MetaConfig.Bootstrap tenant) {
    RetryPolicy<Object> untilStopped = Retries.whileFalseOrEmpty().build();
    Retries.get(untilStopped, () -> stopped.get() || tryCreate(tenants, tenant));
  }

  private static boolean tryCreate(TenantStore tenants, MetaConfig.Bootstrap tenant) {
    try {
      tenants.create(tenant);
      return true;
    } catch (WeirException e) {
      LOG.info(
          "cannot create the first tenant yet, will retry: tenant={} reason={}",
          tenant.tenant(),
          e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    stopped.set(true);
  }
}
