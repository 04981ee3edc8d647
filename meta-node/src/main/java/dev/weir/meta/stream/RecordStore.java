package dev.weir.meta.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ChangeRecordResponse;
import dev.weir.contracts.meta.v1.InstallationId;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.ListRecordsResponse;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Stores small JSON records by kind and name. A record's version is the index of the log entry that
 * wrote it. Thread-safe.
 */
final class RecordStore {
  private static final int RECORD_BYTES_MAX = 64 * 1024;
  private static final int RECORDS_PER_KIND_MAX = 10_000;

  /** A page of the largest records stays below gRPC's message limit of 4 MiB. */
  private static final int PAGE = 50;

  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;

  RecordStore(MetaLog log) {
    this.log = log;
  }

  ListRecordsResponse list(ListRecordsRequest request) {
    String tenant = request.getTenant();
    String kind = NameValidator.check("record kind", request.getKind());
    ListRecordsResponse.Builder response = ListRecordsResponse.newBuilder();
    if (request.hasName()) {
      Versioned<byte[]> found =
          log.read(view -> view.find(StreamKeys.record(tenant, kind, request.getName())));
      if (found != null) {
        response.addRecords(record(request.getName(), found));
      }
      return response.build();
    }
    byte[] after =
        request.hasAfter() ? StreamKeys.record(tenant, kind, request.getAfter()) : FROM_FIRST;
    List<StateView.Entry> page =
        log.read(view -> view.scan(StreamKeys.records(tenant, kind), after, PAGE));
    page.forEach(
        entry -> response.addRecords(record(StreamKeys.recordNameOf(entry.key()), entry.value())));
    return response.setMore(page.size() == PAGE).build();
  }

  private static StoredRecord record(String name, Versioned<byte[]> stored) {
    return StoredRecord.newBuilder()
        .setName(name)
        .setJson(StoredValues.parse(stored.value(), StringValue.getDefaultInstance()).getValue())
        .setVersion(stored.changedAt())
        .build();
  }

  ChangeRecordResponse change(ChangeRecordRequest request) {
    byte[] key =
        StreamKeys.record(
            request.getTenant(),
            NameValidator.check("record kind", request.getKind()),
            NameValidator.check(request.getKind(), request.getName()));
    ConditionalWrite write =
        ConditionalWrite.of(
            request.getTenant(),
            new ConditionalWrite.RequestId(
                NameValidator.check("request", request.getRequestId()), ByteString.EMPTY));
    if (request.hasExpectedVersion()) {
      Supplier<WeirException> conflict =
          () ->
              new WeirException(
                  ErrorCode.COMMIT_CONFLICT,
                  describe(request) + " was changed concurrently",
                  "Try again.");
      if (request.getExpectedVersion() == StoredValues.ABSENT) {
        write.requireAbsent(key, conflict);
      } else {
        write.requireUnchanged(key, request.getExpectedVersion(), conflict);
      }
    }
    if (request.hasJson()) {
      requireWithinLimits(request, key);
      write.put(key, StringValue.of(request.getJson()));
    } else {
      write.delete(key);
    }
    return ChangeRecordResponse.newBuilder().setVersion(write.commit(log).index()).build();
  }

  private void requireWithinLimits(ChangeRecordRequest request, byte[] key) {
    int bytes = request.getJsonBytes().size();
    if (bytes > RECORD_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          describe(request) + " has " + bytes + " bytes, but the limit is " + RECORD_BYTES_MAX,
          "Shorten the definition.");
    }
    byte[] kind = StreamKeys.records(request.getTenant(), request.getKind());
    if (log.read(
        view ->
            view.find(key) == null
                && view.scan(kind, FROM_FIRST, RECORDS_PER_KIND_MAX).size()
                    == RECORDS_PER_KIND_MAX)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          describe(request) + " would exceed the limit of " + RECORDS_PER_KIND_MAX,
          "Drop the definitions that are no longer needed.");
    }
  }

  private static String describe(ChangeRecordRequest request) {
    return request.getKind() + " '" + request.getName() + "'";
  }

  InstallationId installationId() {
    byte[] key = StreamKeys.installationId();
    return OptimisticWrites.retry(
        () -> {
          Versioned<InstallationId> stored =
              log.read(view -> StoredValues.read(view, key, InstallationId.getDefaultInstance()));
          if (stored.changedAt() != StoredValues.ABSENT) {
            return stored.value();
          }
          InstallationId id =
              InstallationId.newBuilder().setId(UUID.randomUUID().toString()).build();
          OptimisticWrites.requireAsRead(ConditionalWrite.of(""), key, stored)
              .put(key, id)
              .commit(log);
          return id;
        });
  }
}
