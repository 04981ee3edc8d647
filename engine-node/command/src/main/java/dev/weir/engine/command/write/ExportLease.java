package dev.weir.engine.command.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.RenewLeasesRequest;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.session.QueryContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Consumer;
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

  /** Meta does not extend a lease that has more than this left. */
  private static final Duration HELD_MIN = TTL.multipliedBy(3).dividedBy(4);

  private final MetaStreamCalls meta;
  private final RenewLeasesRequest request;
  private final InstantSource clock;
  private final PeriodicTask renewals;

  /** No later than the expiry in meta. It stops advancing once it has passed. */
  private volatile Instant heldUntil;

  private ExportLease(
      MetaStreamCalls meta, RenewLeasesRequest request, InstantSource clock, Instant requested) {
    this.meta = meta;
    this.request = request;
    this.clock = clock;
    this.heldUntil = requested.plus(HELD_MIN);
    this.renewals = PeriodicTask.every("export-lease", TTL.dividedBy(6), this::extend).start();
  }

  /**
   * Waits until no other statement exports to a file.
   *
   * @param location the file's URI, which is the same for all connections to its bucket
   */
  public static ExportLease acquire(
      MetaStreamCalls meta, String tenant, String location, InstantSource clock)
      throws InterruptedException {
    RenewLeasesRequest request =
        RenewLeasesRequest.newBuilder()
            .setHolder(UUID.randomUUID().toString())
            .setTtlMillis(Math.toIntExact(TTL.toMillis()))
            .addNames("export/" + Sha256.hex(tenant + "/" + location))
            .build();
    while (true) {
      Instant requested = clock.instant();
      if (renew(meta, request)) {
        return new ExportLease(meta, request, clock, requested);
      }
      Thread.sleep(PAUSE);
    }
  }

  /** Returns whether another export may have held the lease since it was acquired. */
  public boolean hasLapsed() {
    return !clock.instant().isBefore(heldUntil);
  }

  /**
   * Warns if the lease has lapsed, after the file was written.
   *
   * @throws WeirException COMMIT_STATE_UNKNOWN instead, if the client cannot receive warnings
   */
  public void reportLapse(String destination, QueryContext context, Consumer<Warning> warnings) {
    if (!hasLapsed()) {
      return;
    }
    String cause =
        "The file " + destination + " was written, but its lock could not be renewed in time.";
    String hint =
        "If the store ignores conditional writes and another export wrote the same file, only one of the results remains: check the file.";
    if (!context.deliversWarnings()) {
      throw new WeirException(ErrorCode.COMMIT_STATE_UNKNOWN, cause, hint);
    }
    warnings.accept(WarningCode.INCOMPLETE.of(cause + " " + hint));
  }

  private void extend() {
    Instant requested = clock.instant();
    heldUntil = renew(meta, request) && !hasLapsed() ? requested.plus(HELD_MIN) : Instant.MIN;
  }

  private static boolean renew(MetaStreamCalls meta, RenewLeasesRequest request) {
    return meta.call(stub -> stub.renewLeases(request)).getHeldCount() > 0;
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
