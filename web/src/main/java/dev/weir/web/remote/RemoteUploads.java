package dev.weir.web.remote;

import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.FilePreview;
import dev.weir.contracts.query.FileUpload;
import dev.weir.contracts.query.FileUploads;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.v1.LoadAnswer;
import dev.weir.contracts.query.v1.LoadHead;
import dev.weir.contracts.query.v1.LoadPart;
import dev.weir.contracts.query.v1.QueryDoorGrpc.QueryDoorBlockingV2Stub;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;

/** Streams uploaded files to the caller's gateway, with backpressure. */
public final class RemoteUploads implements FileUploads {
  private static final int PART_BYTES = 256 << 10;

  private final TakingGateway taking;

  /**
   * Creates the client.
   *
   * @param patience how long an upload waits for a gateway to accept it
   */
  public RemoteUploads(GatewayPods pods, Duration patience) {
    this.taking = new TakingGateway(pods, patience);
  }

  @Override
  public QueryStatus load(FileUpload upload, InputStream body) throws IOException {
    return Documents.status(send(head(upload), upload.caller(), body).getQuery().getJson());
  }

  @Override
  public FilePreview preview(FileUpload upload, InputStream body) throws IOException {
    LoadHead head = head(upload).toBuilder().setPreview(true).build();
    return Documents.preview(send(head, upload.caller(), body).getPreview().getJson());
  }

  private LoadAnswer send(LoadHead head, Caller caller, InputStream body) throws IOException {
    LoadPart first = LoadPart.newBuilder().setHead(head).build();
    return send(body, taking.ask(caller, true, door -> open(door, first)), head.getPreview());
  }

  /**
   * Opens the upload call and waits for the gateway to accept it, so that the body remains unread
   * for a retry.
   */
  private static BlockingClientCall<LoadPart, LoadAnswer> open(
      QueryDoorBlockingV2Stub door, LoadPart head) throws StatusException {
    BlockingClientCall<LoadPart, LoadAnswer> call = door.load();
    try {
      boolean unused = call.write(head);
      if (call.read() == null) {
        throw noAnswer();
      }
      return call;
    } catch (InterruptedException e) {
      call.cancel("the server is stopping", e);
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.UNAVAILABLE, "the server is stopping");
    }
  }

  private static LoadAnswer send(
      InputStream body, BlockingClientCall<LoadPart, LoadAnswer> call, boolean preview)
      throws IOException {
    boolean ended = false;
    boolean wanted = true;
    try {
      for (byte[] part = body.readNBytes(PART_BYTES);
          wanted && part.length > 0;
          part = body.readNBytes(PART_BYTES)) {
        // Wrapping is safe because each chunk has its own array, which is never modified.
        wanted =
            call.write(
                LoadPart.newBuilder().setContent(UnsafeByteOperations.unsafeWrap(part)).build());
      }
      call.halfClose();
      LoadAnswer taken = call.read();
      ended = true;
      if (taken == null) {
        throw noAnswer();
      }
      return taken;
    } catch (StatusException e) {
      // A gateway that has not received the whole file cannot have committed it.
      throw GatewayFailures.of(e, preview || !wanted);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the server is stopping");
    } finally {
      if (!ended) {
        call.cancel("the upload was aborted", null);
      }
    }
  }

  private static WeirException noAnswer() {
    return new WeirException(
        ErrorCode.INTERNAL,
        "the gateway ended the upload without a response",
        "Upload the file again.");
  }

  private static LoadHead head(FileUpload upload) {
    LoadHead.Builder head =
        LoadHead.newBuilder()
            .setCaller(QuestionWriter.caller(upload.caller()))
            .setTable(upload.table())
            .setFileName(upload.fileName())
            .setBytes(upload.bytes());
    if (upload.format() != null) {
      head.setFormat(upload.format());
    }
    upload
        .options()
        .forEach(
            (name, values) ->
                head.addOptions(LoadHead.Option.newBuilder().setName(name).addAllValues(values)));
    return head.build();
  }
}
