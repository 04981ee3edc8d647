package dev.weir.engine.write.table;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.util.concurrent.Striped;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.task.Retries;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.function.UnaryOperator;

/**
 * Stores the state of each sequence and identity column in a record of the meta service. A table
 * property would be private to a transaction, so concurrent transactions would use the same values.
 * Thread-safe.
 */
public record MetaCounters(TableAccess access) implements IdentityCounters {
  /** An attempt is lost only to another gateway's successful attempt. */
  private static final RetryPolicy<Object> LOST_RACES = Retries.on(ErrorCode.COMMIT_CONFLICT, 100);

  private static final Striped<Lock> LOCKS = Striped.lock(64);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The record of a counter, and its first value. */
  public record Key(String kind, String name, long start) {
    public static Key of(IdentityCounters.Counter counter) {
      return new Key(
          "identity-" + counter.tableUuid(),
          counter.fieldId() + " " + counter.start() + " " + counter.increment(),
          counter.start());
    }
  }

  /** The states before and after an update. */
  record Change(CounterState before, CounterState after) {}

  @Override
  public long reserve(Caller caller, IdentityCounters.Counter counter, long count) {
    try {
      Change change =
          update(
              caller,
              Key.of(counter),
              state -> {
                long steps = state.called() ? count : count - 1;
                long last =
                    Math.addExact(state.last(), Math.multiplyExact(steps, counter.increment()));
                return state.at(last, true).withCurrent(caller, last);
              });
      return change.after().last() - (count - 1) * counter.increment();
    } catch (ArithmeticException overflow) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "an identity column has no values left",
          "Run ALTER TABLE … ALTER COLUMN … RESTART WITH.",
          overflow);
    }
  }

  /** Sets the next value of an identity column. */
  public void restart(Caller caller, IdentityCounters.Counter counter, long next) {
    restart(caller, Key.of(counter), next);
  }

  /** Sets the next value. */
  public void restart(Caller caller, Key key, long next) {
    update(caller, key, state -> state.at(next, false));
  }

  public CounterState load(Caller caller, Key key) {
    return parse(fetch(caller, key), key);
  }

  /** Changes a state atomically. The function may be called several times. */
  Change update(Caller caller, Key key, UnaryOperator<CounterState> function) {
    Lock lock = LOCKS.get(key);
    lock.lock();
    try {
      return Retries.get(LOST_RACES, () -> tryUpdate(caller, key, function));
    } finally {
      lock.unlock();
    }
  }

  private Change tryUpdate(Caller caller, Key key, UnaryOperator<CounterState> function) {
    StoredRecord stored = fetch(caller, key);
    CounterState before = parse(stored, key);
    CounterState after = function.apply(before);
    ChangeRecordRequest request =
        ChangeRecordRequest.newBuilder()
            .setTenant(caller.tenant())
            .setRequestId(UUID.randomUUID().toString())
            .setKind(key.kind())
            .setName(key.name())
            .setExpectedVersion(stored.getVersion())
            .setJson(JSON.valueToTree(after).toString())
            .build();
    var unused = access.streamService().call(stub -> stub.changeRecord(request));
    return new Change(before, after);
  }

  /** Returns an empty record of version 0 for an unused counter. */
  private StoredRecord fetch(Caller caller, Key key) {
    ListRecordsRequest request =
        ListRecordsRequest.newBuilder()
            .setTenant(caller.tenant())
            .setKind(key.kind())
            .setName(key.name())
            .build();
    return access.streamService().call(stub -> stub.listRecords(request)).getRecordsList().stream()
        .findFirst()
        .orElse(StoredRecord.getDefaultInstance());
  }

  private static CounterState parse(StoredRecord stored, Key key) {
    try {
      return stored.getJson().isEmpty()
          ? new CounterState(key.start(), false, List.of())
          : JSON.readValue(stored.getJson(), CounterState.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the record " + key + " is malformed", e);
    }
  }
}
