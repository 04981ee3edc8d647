package dev.weir.meta.backup;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.ExportStateRequest;
import dev.weir.contracts.meta.v1.GetRestoreProgressRequest;
import dev.weir.contracts.meta.v1.ImportStateResponse;
import dev.weir.contracts.meta.v1.MetaBackupServiceGrpc;
import dev.weir.contracts.meta.v1.RestoreProgress;
import dev.weir.contracts.meta.v1.StateChunk;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.service.StateBackup;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.stream.LogBackup;
import io.grpc.stub.StreamObserver;
import java.io.IOException;

/** The gRPC implementation of MetaBackupService. Thread-safe; calls block. */
public final class MetaBackupEndpoint extends MetaBackupServiceGrpc.MetaBackupServiceImplBase {
  /** Well below gRPC's message limit of 4 MiB. */
  static final int CHUNK_BYTES = 256 * 1024;

  private final MetaLog log;
  private final String tenant;

  public MetaBackupEndpoint(MetaLog log, String tenant) {
    this.log = log;
    this.tenant = tenant;
  }

  @Override
  public void exportState(ExportStateRequest request, StreamObserver<StateChunk> out) {
    respond(
        out,
        () -> {
          // The writes of this call are safe to retry on another member.
          CatalogIdentity.ensure(log, tenant);
          byte[] state = LogBackup.readHeld(log, tenant, StateBackup::of);
          for (int at = 0; at < state.length; at += CHUNK_BYTES) {
            ByteString chunk =
                ByteString.copyFrom(state, at, Math.min(CHUNK_BYTES, state.length - at));
            out.onNext(StateChunk.newBuilder().setEntries(chunk).build());
          }
        });
  }

  @Override
  public void importState(StateChunk request, StreamObserver<ImportStateResponse> out) {
    respond(
        out,
        () -> {
          StateBackup.restore(log, request.getEntries().newInput());
          // Clears the access caches of all members.
          ConditionalWrite.of(tenant).changesAccess().commit(log);
          out.onNext(ImportStateResponse.getDefaultInstance());
        });
  }

  @Override
  public void getRestoreProgress(
      GetRestoreProgressRequest request, StreamObserver<RestoreProgress> out) {
    respond(
        out,
        () -> {
          Versioned<byte[]> stored = log.read(view -> view.find(StateKeys.restoreProgress()));
          out.onNext(
              stored == null
                  ? RestoreProgress.getDefaultInstance()
                  : RestoreProgress.parseFrom(stored.value()));
        });
  }

  @Override
  public void putRestoreProgress(RestoreProgress request, StreamObserver<RestoreProgress> out) {
    respond(
        out,
        () -> {
          ConditionalWrite.of(tenant).put(StateKeys.restoreProgress(), request).commit(log);
          out.onNext(request);
        });
  }

  private interface Call {
    void run() throws IOException;
  }

  private static void respond(StreamObserver<?> out, Call call) {
    try {
      call.run();
      out.onCompleted();
    } catch (WeirException e) {
      out.onError(MetaErrors.toStatus(e));
    } catch (IOException e) {
      out.onError(
          MetaErrors.toStatus(
              new WeirException(
                  ErrorCode.CORRUPT_DATA_FILE,
                  "the catalog state cannot be parsed: " + e.getMessage(),
                  "Use another backup.")));
    }
  }
}
