package dev.weir.engine.command;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.RenewLeasesRequest;
import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exclusive right to export to one file, as a lease in meta. On a store that ignores the
 * condition of a put, simultaneous exports would otherwise overwrite each other. Thread-safe.
 */
public final class ExportLease implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ExportLease.class);
  private static final Duration TTL = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final MetaStreamCalls meta;
  private final RenewLeasesRequest request;
  private final PeriodicTask renewals;

  private ExportLease(MetaStreamCalls meta, RenewLeasesRequest request) {
    this.meta = meta;
    this.request = request;
    this.renewals =
        PeriodicTask.every("export-lease", TTL.dividedBy(3), () -> renew(meta, request)).start();
  }

  /** Waits until no other statement exports to the destination. */
  public static ExportLease acquire(MetaStreamCalls meta, String tenant, String destination)
      throws InterruptedException {
    RenewLeasesRequest request =
        RenewLeasesRequest.newBuilder()
            .setHolder(UUID.randomUUID().toString())
            .setTtlMillis(Math.toIntExact(TTL.toMillis()))
            .addNames("export/" + Sha256.hex(tenant + "/" + destination))
            .build();
    while (!renew(meta, request)) {
      Thread.sleep(PAUSE);
    }
    return new ExportLease(meta, request);
  }

  private static boolean renew(MetaStreamCalls meta, RenewLeasesRequest request) {
    try {
      return meta.call(stub -> stub.renewLeases(request)).getHeldCount() > 0;
    } catch (WeirException failure) {
      if (MetaStreamCalls.isNotUpgraded(failure)) {
        return true;
      }
      throw failure;
    }
  }

  @Override
  public void close() {
    // A cancelled export must not delay its repetition.
    boolean interrupted = Thread.interrupted();
    try {
      renewals.closeAndWait();
      renew(meta, request.toBuilder().clearNames().build());
    } catch (WeirException failure) {
      LOG.info("cannot release the lease of an export, which will expire: code={}", failure.code());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
