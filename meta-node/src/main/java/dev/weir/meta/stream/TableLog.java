package dev.weir.meta.stream;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.LogError;
import dev.weir.contracts.meta.v1.LogPosition;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.meta.catalog.CatalogRecords;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.LogHeadRecord;
import dev.weir.meta.state.v1.LogTailRecord;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.List;
import java.util.Optional;

/**
 * Both ends of a table's log as of one read. The backlog consists of the records after the head, up
 * to and including the tail. A table without a log has an empty one.
 */
record TableLog(
    String tenant, String uuid, Versioned<LogTailRecord> tail, Versioned<LogHeadRecord> head) {
  static TableLog read(StateView view, LogTable table) {
    return read(view, table.getTenant(), table.getUuid());
  }

  static TableLog read(StateView view, String tenant, String uuid) {
    return new TableLog(
        tenant,
        uuid,
        StoredValues.read(
            view, StreamKeys.logTail(tenant, uuid), LogTailRecord.getDefaultInstance()),
        StoredValues.read(
            view, StreamKeys.logHead(tenant, uuid), LogHeadRecord.getDefaultInstance()));
  }

  byte[] tailKey() {
    return StreamKeys.logTail(tenant, uuid);
  }

  byte[] headKey() {
    return StreamKeys.logHead(tenant, uuid);
  }

  long appended() {
    return tail.value().getSequence();
  }

  long applied() {
    return head.value().getSequence();
  }

  /** Returns a record of the backlog. */
  LogRecord record(StateView view, long sequence) {
    Versioned<byte[]> stored = view.find(StreamKeys.logRecord(tenant, uuid, sequence));
    if (stored == null) {
      throw new IllegalStateException("the log of table " + uuid + " lacks record " + sequence);
    }
    return StoredValues.parse(stored.value(), LogRecord.getDefaultInstance());
  }

  /** Returns the table as it was named at the last append. */
  LogTable lastKnownTable() {
    return LogTable.newBuilder()
        .setTenant(tenant)
        .setUuid(uuid)
        .addAllNamespace(tail.value().getNamespaceList())
        .setName(tail.value().getName())
        .build();
  }

  /**
   * @param table the table with its current name
   */
  LogStatus status(StateView view, LogTable table, long nowMillis) {
    LogTailRecord end = tail.value();
    LogHeadRecord start = head.value();
    LogStatus.Builder status =
        LogStatus.newBuilder()
            .setTable(table)
            .setLogId(end.getLogId())
            .setAppended(position(end.getSequence(), end.getBytes(), end.getRows()))
            .setApplied(position(start.getSequence(), start.getBytes(), start.getRows()))
            .setSinceAppliedMillis(Math.max(0, nowMillis - start.getAppliedMillis()));
    if (appended() > applied()) {
      status.setLagMillis(Math.max(0, nowMillis - record(view, applied() + 1).getAppendedMillis()));
      Versioned<byte[]> error = view.find(StreamKeys.logError(tenant, uuid));
      if (error != null) {
        status.setError(StoredValues.parse(error.value(), LogError.getDefaultInstance()));
      }
    }
    return status.build();
  }

  static LogPosition position(long sequence, long bytes, long rows) {
    return LogPosition.newBuilder().setSequence(sequence).setBytes(bytes).setRows(rows).build();
  }

  /** Returns the table with its current name, or empty if it has been dropped. */
  static Optional<LogTable> findTable(StateView view, LogTable table) {
    String tenant = table.getTenant();
    Versioned<RelationRecord> named =
        CatalogRecords.relation(view, tenant, table.getNamespaceList(), table.getName());
    if (named != null && named.value().getUuid().equals(table.getUuid())) {
      return Optional.of(table);
    }
    if (isRetained(view, table)) {
      return Optional.empty();
    }
    for (StateView.Entry entry : StoredValues.scan(view, StateKeys.relations(tenant))) {
      if (CatalogRecords.relationOf(entry).getUuid().equals(table.getUuid())) {
        List<String> namespace = StateKeys.relationNamespaceOf(entry.key());
        return Optional.of(
            table.toBuilder()
                .clearNamespace()
                .addAllNamespace(namespace)
                .setName(StateKeys.relationNameOf(entry.key()))
                .build());
      }
    }
    return Optional.empty();
  }

  /** Returns whether the table is dropped and can be undropped. */
  static boolean isRetained(StateView view, LogTable table) {
    return view.find(StateKeys.droppedTable(table.getTenant(), table.getUuid())) != null;
  }

  /**
   * Returns the table with its current name.
   *
   * @throws WeirException TABLE_NOT_FOUND
   */
  static LogTable requireTable(StateView view, LogTable table) {
    return findTable(view, table)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.TABLE_NOT_FOUND,
                    "table "
                        + String.join(".", table.getNamespaceList())
                        + "."
                        + table.getName()
                        + " was dropped or replaced",
                    "Rows that were acknowledged earlier are applied if UNDROP TABLE restores it."));
  }
}
