package dev.weir.meta.stream;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.AppendLogRequest;
import dev.weir.contracts.meta.v1.AppendLogResponse;
import dev.weir.contracts.meta.v1.ChangeRecordRequest;
import dev.weir.contracts.meta.v1.ChangeRecordResponse;
import dev.weir.contracts.meta.v1.GetInstallationIdRequest;
import dev.weir.contracts.meta.v1.InstallationId;
import dev.weir.contracts.meta.v1.ListActiveLogsRequest;
import dev.weir.contracts.meta.v1.ListActiveLogsResponse;
import dev.weir.contracts.meta.v1.ListChangesRequest;
import dev.weir.contracts.meta.v1.ListChangesResponse;
import dev.weir.contracts.meta.v1.ListChannelsRequest;
import dev.weir.contracts.meta.v1.ListChannelsResponse;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.ListRecordsResponse;
import dev.weir.contracts.meta.v1.MetaStreamServiceGrpc;
import dev.weir.contracts.meta.v1.ReadLogRequest;
import dev.weir.contracts.meta.v1.ReadLogResponse;
import dev.weir.contracts.meta.v1.RenewLeasesRequest;
import dev.weir.contracts.meta.v1.RenewLeasesResponse;
import dev.weir.contracts.meta.v1.TrimLogRequest;
import dev.weir.contracts.meta.v1.TrimLogResponse;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.ChangeJournal;
import dev.weir.meta.state.KeyWatches;
import dev.weir.meta.state.StateView;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC implementation of MetaStreamService. Thread-safe. */
public final class MetaStreamEndpoint extends MetaStreamServiceGrpc.MetaStreamServiceImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(MetaStreamEndpoint.class);

  private final MetaLog log;
  private final ChangeJournal journal;
  private final LogAppender appender;
  private final LogReader reader;
  private final LogTrimmer trimmer;
  private final LeaseStore leases;
  private final RecordStore records;

  public MetaStreamEndpoint(MetaLog log, KeyWatches watches, ChangeJournal journal, Clock clock) {
    this.log = log;
    this.journal = journal;
    this.appender = new LogAppender(log, clock);
    this.reader = new LogReader(log, watches, clock);
    this.trimmer = new LogTrimmer(log, clock);
    this.leases = new LeaseStore(log, clock);
    this.records = new RecordStore(log);
  }

  @Override
  public void appendLog(AppendLogRequest request, StreamObserver<AppendLogResponse> out) {
    respond(out, () -> appender.append(request));
  }

  @Override
  public void readLog(ReadLogRequest request, StreamObserver<ReadLogResponse> out) {
    respond(out, () -> reader.read(request));
  }

  @Override
  public void trimLog(TrimLogRequest request, StreamObserver<TrimLogResponse> out) {
    respond(out, () -> trimmer.trim(request));
  }

  @Override
  public void listActiveLogs(
      ListActiveLogsRequest request, StreamObserver<ListActiveLogsResponse> out) {
    respond(out, () -> reader.listActive(request.getTenant()));
  }

  @Override
  public void listChannels(ListChannelsRequest request, StreamObserver<ListChannelsResponse> out) {
    respond(out, () -> reader.listChannels(request));
  }

  @Override
  public void renewLeases(RenewLeasesRequest request, StreamObserver<RenewLeasesResponse> out) {
    respond(out, () -> leases.renew(request));
  }

  @Override
  public void listRecords(ListRecordsRequest request, StreamObserver<ListRecordsResponse> out) {
    respond(out, () -> records.list(request));
  }

  @Override
  public void changeRecord(ChangeRecordRequest request, StreamObserver<ChangeRecordResponse> out) {
    respond(out, () -> records.change(request));
  }

  @Override
  public void listChanges(ListChangesRequest request, StreamObserver<ListChangesResponse> out) {
    respond(
        out,
        () -> {
          // A member that has lost contact with the group must fail instead of reporting no change.
          var unused = log.read(StateView::appliedIndex);
          return journal.await(request);
        });
  }

  @Override
  public void getInstallationId(
      GetInstallationIdRequest request, StreamObserver<InstallationId> out) {
    respond(out, records::installationId);
  }

  /**
   * Responds from a new thread. The in-process server runs a call on its caller's thread, but these
   * callers are interrupted routinely, and Ratis stops the log if an interrupt reaches it.
   */
  private static <T> void respond(StreamObserver<T> out, Callable<T> call) {
    // With a handler, responding to a cancelled call is ignored instead of throwing.
    ((ServerCallStreamObserver<T>) out).setOnCancelHandler(() -> {});
    Thread.ofVirtual().name("meta-stream-call").start(() -> run(out, call));
  }

  private static <T> void run(StreamObserver<T> out, Callable<T> call) {
    T response;
    try {
      response = call.call();
    } catch (WeirException e) {
      out.onError(MetaErrors.toStatus(e));
      return;
    } catch (Exception e) {
      LOG.error("meta stream service call failed", e);
      out.onError(
          MetaErrors.toStatus(
              new WeirException(
                  ErrorCode.INTERNAL,
                  "internal error in the meta service",
                  "See the meta node's log for details.")));
      return;
    }
    out.onNext(response);
    out.onCompleted();
  }
}
