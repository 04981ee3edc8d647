package dev.weir.web.remote;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.v1.ChannelRequest;
import dev.weir.contracts.query.v1.LoadPart;
import dev.weir.contracts.query.v1.QueryDoorGrpc.QueryDoorBlockingV2Stub;
import dev.weir.contracts.query.v1.RowStreamDocument;
import dev.weir.contracts.query.v1.RowStreamServiceGrpc;
import dev.weir.contracts.query.v1.RowStreamServiceGrpc.RowStreamServiceBlockingV2Stub;
import dev.weir.contracts.rows.ChannelStatus;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.rows.RowReceipt;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.upload.FileUpload;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** Forwards streamed batches to the caller's gateway without buffering them. */
public final class RemoteRowStreams implements RowStreams {
  private final GatewayFailover failover;

  /**
   * Creates the client.
   *
   * @param acceptTimeout how long a batch waits for a gateway to accept the call
   */
  public RemoteRowStreams(GatewayPods pods, Duration acceptTimeout) {
    this.failover = new GatewayFailover(pods, acceptTimeout);
  }

  @Override
  public RowReceipt send(RowBatch batch, InputStream body) throws IOException {
    LoadPart head =
        LoadPart.newBuilder()
            .setHead(
                RemoteUploads.head(
                    new FileUpload(
                        batch.caller(),
                        batch.table(),
                        batch.mediaType(),
                        "",
                        -1,
                        batch.parameters())))
            .build();
    BlockingClientCall<LoadPart, RowStreamDocument> call =
        execute(batch.caller(), gateway -> RemoteUploads.open(stub(gateway).send(), head));
    try {
      return GatewayResponses.receipt(RemoteUploads.send(body, call, false).getJson());
    } catch (WeirException failure) {
      throw describe(failure);
    }
  }

  @Override
  public ChannelStatus findChannel(Caller caller, String table, String channel) {
    ChannelRequest request =
        ChannelRequest.newBuilder()
            .setCaller(CallerMessages.encode(caller))
            .setTable(table)
            .setChannel(channel)
            .build();
    return GatewayResponses.channel(
        execute(caller, gateway -> stub(gateway).findChannel(request)).getJson());
  }

  private <A> A execute(Caller caller, GatewayFailover.Call<A> call) {
    try {
      return failover.execute(caller, true, call);
    } catch (WeirException failure) {
      throw describe(failure);
    }
  }

  private static RowStreamServiceBlockingV2Stub stub(QueryDoorBlockingV2Stub gateway) {
    return RowStreamServiceGrpc.newBlockingV2Stub(gateway.getChannel());
  }

  /** Replaces the transport errors, which are worded for statements. */
  private static WeirException describe(WeirException failure) {
    if (!(failure.getCause() instanceof StatusException cause)) {
      return failure;
    }
    return GatewayFailures.isConnectionLost(cause)
        ? new WeirException(
            failure.code(),
            "the connection to the gateway was lost",
            "Repeat the request. A batch with the same channel and offset is added only once.",
            cause)
        : failure;
  }
}
