package dev.weir.web.remote;

import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.v1.LoadHead;
import dev.weir.contracts.query.v1.LoadPart;
import dev.weir.contracts.query.v1.LoadResponse;
import dev.weir.contracts.upload.FilePreview;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.contracts.upload.FileUploads;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;

/** Streams uploaded files to the caller's gateway, with backpressure. */
public final class RemoteUploads implements FileUploads {
  private static final int PART_BYTES = 256 << 10;

  private final GatewayFailover failover;

  /**
   * Creates the client.
   *
   * @param acceptTimeout how long an upload waits for a gateway to accept it
   */
  public RemoteUploads(GatewayPods pods, Duration acceptTimeout) {
    this.failover = new GatewayFailover(pods, acceptTimeout);
  }

  @Override
  public QueryStatus load(FileUpload upload, InputStream body) throws IOException {
    return GatewayResponses.status(send(head(upload), upload.caller(), body).getQuery().getJson());
  }

  @Override
  public FilePreview preview(FileUpload upload, InputStream body) throws IOException {
    LoadHead head = head(upload).toBuilder().setPreview(true).build();
    return GatewayResponses.preview(send(head, upload.caller(), body).getPreview().getJson());
  }

  private LoadResponse send(LoadHead head, Caller caller, InputStream body) throws IOException {
    LoadPart first = LoadPart.newBuilder().setHead(head).build();
    return send(
        body,
        failover.execute(caller, true, gateway -> open(gateway.load(), first)),
        head.getPreview());
  }

  /**
   * Opens the upload call and waits for the gateway to accept it. The file is not read before that,
   * so a refused upload can be retried on another gateway.
   */
  static <R> BlockingClientCall<LoadPart, R> open(
      BlockingClientCall<LoadPart, R> call, LoadPart head) throws StatusException {
    try {
      boolean unused = call.write(head);
      if (call.read() == null) {
        throw missingResponse();
      }
      return call;
    } catch (InterruptedException e) {
      call.cancel("the server is stopping", e);
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.UNAVAILABLE, "the server is stopping");
    }
  }

  /** Sends the body in an open call and returns the response. */
  static <R> R send(InputStream body, BlockingClientCall<LoadPart, R> call, boolean preview)
      throws IOException {
    boolean ended = false;
    boolean accepting = true;
    try {
      for (byte[] part = body.readNBytes(PART_BYTES);
          accepting && part.length > 0;
          part = body.readNBytes(PART_BYTES)) {
        // Wrapping is safe because each chunk has its own array, which is never modified.
        accepting =
            call.write(
                LoadPart.newBuilder().setContent(UnsafeByteOperations.unsafeWrap(part)).build());
      }
      call.halfClose();
      R response = call.read();
      ended = true;
      if (response == null) {
        throw missingResponse();
      }
      return response;
    } catch (StatusException e) {
      // A gateway that has not received the whole file cannot have committed it.
      throw GatewayFailures.of(e, preview || !accepting);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the server is stopping");
    } finally {
      if (!ended) {
        call.cancel("the upload was aborted", null);
      }
    }
  }

  private static WeirException missingResponse() {
    return new WeirException(
        ErrorCode.INTERNAL,
        "the gateway ended the upload without a response",
        "Upload the file again.");
  }

  static LoadHead head(FileUpload upload) {
    LoadHead.Builder head =
        LoadHead.newBuilder()
            .setCaller(CallerMessages.encode(upload.caller()))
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
