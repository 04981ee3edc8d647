package dev.weir.meta.backup;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.ExportStateRequest;
import dev.weir.contracts.meta.v1.GetRestoreProgressRequest;
import dev.weir.contracts.meta.v1.MetaBackupServiceGrpc;
import dev.weir.contracts.meta.v1.MetaBackupServiceGrpc.MetaBackupServiceBlockingStub;
import dev.weir.contracts.meta.v1.RestoreProgress;
import dev.weir.contracts.meta.v1.StateChunk;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A client of MetaBackupService. Every call is idempotent and throws {@link WeirException}, with
 * UNAVAILABLE if it can be repeated. Thread-safe.
 */
public final class MetaBackupClient {
  private final MetaBackupServiceBlockingStub service;

  /**
   * @param channel a channel that authenticates its calls
   */
  public MetaBackupClient(Channel channel) {
    this.service = MetaBackupServiceGrpc.newBlockingStub(channel);
  }

  /** Returns the group's current state. */
  public ExportedState export() {
    List<ByteString> chunks =
        call(
            () -> {
              List<ByteString> received = new ArrayList<>();
              service
                  .exportState(ExportStateRequest.getDefaultInstance())
                  .forEachRemaining(chunk -> received.add(chunk.getEntries()));
              return received;
            });
    ExportedState state;
    try {
      state = ExportedState.parse(ByteString.copyFrom(chunks).newInput());
    } catch (IOException e) {
      throw new IllegalStateException("meta returned a malformed state", e);
    }
    if (!state.hasTenant()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE, "The meta group is still starting.", "Try again shortly.");
    }
    return state;
  }

  /** Stores one of the {@link ExportedState#toChunks chunks} of a state. */
  public void importChunk(ByteString entries) {
    var unused =
        call(() -> service.importState(StateChunk.newBuilder().setEntries(entries).build()));
  }

  /** Returns the recorded restore, or the default instance if none has begun. */
  public RestoreProgress loadProgress() {
    return call(() -> service.getRestoreProgress(GetRestoreProgressRequest.getDefaultInstance()));
  }

  public void saveProgress(RestoreProgress progress) {
    var unused = call(() -> service.putRestoreProgress(progress));
  }

  private static <T> T call(Supplier<T> call) {
    try {
      return call.get();
    } catch (StatusRuntimeException e) {
      WeirException failure = MetaErrors.fromStatus(e);
      throw failure.code() == ErrorCode.COMMIT_STATE_UNKNOWN
          ? new WeirException(ErrorCode.UNAVAILABLE, failure.getMessage(), "Try again.", failure)
          : failure;
    }
  }
}
