package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.ListChannelsRequest;
import dev.weir.contracts.meta.v1.ListChannelsResponse;
import dev.weir.contracts.meta.v1.LogChannel;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogSegment;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.ReadLogRequest;
import dev.weir.contracts.meta.v1.ReadLogResponse;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.TrimLogRequest;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.LogCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.TableAccess;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs SHOW BACKLOG, SHOW CHANNELS and DISCARD RECORD. Thread-safe. */
final class LogStatements {
  private static final Logger LOG = LoggerFactory.getLogger(LogStatements.class);
  private static final double MILLIS_PER_SECOND = 1e3;

  private final MetaStreamCalls meta;
  private final TableAccess access;

  LogStatements(MetaServiceCalls meta, TableAccess access) {
    this.meta = meta.call(MetaStreamCalls::new);
    this.access = access;
  }

  CommandOutput run(LogCommand command, QueryContext context) {
    Caller caller = context.caller();
    Relation relation =
        access.require(command.table(), RelationKind.TABLE, Privilege.INSERT, context);
    LogTable table =
        LogTable.newBuilder()
            .setTenant(caller.tenant())
            .setUuid(relation.getUuid())
            .addAllNamespace(relation.getName().getNamespaceList())
            .setName(relation.getName().getName())
            .build();
    return switch (command) {
      case LogCommand.ShowBacklog show -> backlog(read(table).getStatus());
      case LogCommand.ShowChannels show -> channels(table, caller);
      case LogCommand.DiscardRecord discard -> {
        TableAccess.requireAdmin(caller, discard.kind());
        yield discard(table, discard);
      }
    };
  }

  private ReadLogResponse read(LogTable table) {
    ReadLogRequest request = ReadLogRequest.newBuilder().setTable(table).setRecordsMax(1).build();
    return meta.call(stub -> stub.readLog(request));
  }

  private static CommandOutput backlog(LogStatus log) {
    long records = log.getAppended().getSequence() - log.getApplied().getSequence();
    return new CommandOutput()
        .add(
            log.getAppended().getRows() - log.getApplied().getRows(),
            log.getAppended().getBytes() - log.getApplied().getBytes(),
            records,
            log.getLagMillis() / MILLIS_PER_SECOND,
            log.getApplied().getSequence() + 1,
            log.hasError()
                ? "%s: %s. %s"
                    .formatted(
                        log.getError().getCode(),
                        log.getError().getMessage(),
                        log.getError().getHint())
                    .strip()
                : null);
  }

  /** Lists the caller's channels, or those of all users for an administrator. */
  private CommandOutput channels(LogTable table, Caller caller) {
    ListChannelsRequest request = ListChannelsRequest.newBuilder().setTable(table).build();
    ListChannelsResponse response = meta.call(stub -> stub.listChannels(request));
    CommandOutput result = new CommandOutput();
    for (LogChannel channel : response.getChannelsList()) {
      String owner = channel.getName().getPrincipalId();
      if (caller.isAdminOr(owner)) {
        result.add(
            Ids.name(owner),
            channel.getName().getName(),
            channel.getAcceptedList().getLast().getLast(),
            channel.getSequence() <= response.getStatus().getApplied().getSequence(),
            Instant.ofEpochMilli(channel.getAppendedMillis()));
      }
    }
    return result;
  }

  /** Trims the record that blocks the log. Its object remains until VACUUM deletes it. */
  private CommandOutput discard(LogTable table, LogCommand.DiscardRecord command) {
    ReadLogResponse backlog = read(table);
    LogStatus log = backlog.getStatus();
    if (!log.hasError() || command.sequence() != log.getApplied().getSequence() + 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "record " + command.sequence() + " does not block the backlog of " + command.table(),
          "Only the next record can be discarded, and only while SHOW BACKLOG reports an error.");
    }
    LogRecord record = backlog.getRecords(0);
    TrimLogRequest.Builder trim =
        TrimLogRequest.newBuilder()
            .setTable(table)
            .setLogId(log.getLogId())
            .setSequence(command.sequence())
            .setRejectionsFrom(command.sequence());
    for (LogSegment segment : record.getSegmentsList()) {
      // A sender that waits for its rows must not take them for visible.
      trim.addRejectionsBuilder()
          .setSequence(command.sequence())
          .setOffset(segment.getOffset())
          .setCount(segment.getRows())
          .addRowsBuilder()
          .setRow(1)
          .setReason(ErrorCode.CANCELLED + ": an administrator discarded the batch");
    }
    var unused = meta.call(stub -> stub.trimLog(trim.build()));
    long rows = record.getSegmentsList().stream().mapToLong(LogSegment::getRows).sum();
    LOG.warn(
        "discarded streamed rows: table={} record={} rows={} file={}",
        command.table(),
        command.sequence(),
        rows,
        record.getFile());
    return CommandOutput.count(rows);
  }
}
