package dev.weir.engine.write.table;

import com.google.common.util.concurrent.Striped;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.task.Retries;
import io.prometheus.client.Counter;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;

/**
 * Stores the next value of each counter in a record of the meta service. A table property would be
 * private to a transaction, so concurrent transactions would use the same values. Thread-safe.
 */
public record MetaCounters(TableAccess access) implements IdentityCounters {
  /** An attempt is lost only to another gateway's successful attempt. */
  private static final RetryPolicy<Object> LOST_RACES = Retries.on(ErrorCode.COMMIT_CONFLICT, 100);

  private static final Striped<Lock> LOCKS = Striped.lock(64);

  @Override
  public long reserve(Caller caller, Counter counter, long count) {
    Lock lock = LOCKS.get(counter);
    lock.lock();
    try {
      return Retries.get(LOST_RACES, () -> tryReserve(record(caller, counter), counter, count));
    } catch (ArithmeticException overflow) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "an identity column has no values left",
          "Run ALTER TABLE … ALTER COLUMN … RESTART WITH.",
          overflow);
    } finally {
      lock.unlock();
    }
  }

  /** Sets the next value. */
  public void restart(Caller caller, Counter counter, long next) {
    store(record(caller, counter), next);
  }

  private long tryReserve(ChangeRecordRequest.Builder record, Counter counter, long count) {
    ListRecordsRequest request =
        ListRecordsRequest.newBuilder()
            .setTenant(record.getTenant())
            .setKind(record.getKind())
            .setName(record.getName())
            .build();
    Optional<StoredRecord> stored =
        access.streamService().call(stub -> stub.listRecords(request)).getRecordsList().stream()
            .findFirst();
    long first = stored.map(found -> Long.parseLong(found.getJson())).orElse(counter.start());
    store(
        record.setExpectedVersion(stored.map(StoredRecord::getVersion).orElse(0L)),
        Math.addExact(first, Math.multiplyExact(count, counter.increment())));
    return first;
  }

  private void store(ChangeRecordRequest.Builder record, long next) {
    ChangeRecordRequest request = record.setJson(Long.toString(next)).build();
    var unused = access.streamService().call(stub -> stub.changeRecord(request));
  }

  private static ChangeRecordRequest.Builder record(Caller caller, Counter counter) {
    return ChangeRecordRequest.newBuilder()
        .setTenant(caller.tenant())
        .setRequestId(UUID.randomUUID().toString())
        .setKind("identity-" + counter.tableUuid())
        .setName(counter.fieldId() + " " + counter.start() + " " + counter.increment());
  }
}
