package dev.weir.engine.protocol.grpc;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.query.v1.ChannelRequest;
import dev.weir.contracts.query.v1.LoadPart;
import dev.weir.contracts.query.v1.RowStreamDocument;
import dev.weir.contracts.query.v1.RowStreamServiceGrpc;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.upload.FileUpload;
import io.grpc.stub.StreamObserver;

/** Serves the streaming API to web servers. It shares the draining of the query service. */
final class RowRpcService extends RowStreamServiceGrpc.RowStreamServiceImplBase {
  private final RowStreams rows;
  private final GatewayRpcService calls;

  RowRpcService(RowStreams rows, GatewayRpcService calls) {
    this.rows = rows;
    this.calls = calls;
  }

  @Override
  public StreamObserver<LoadPart> send(StreamObserver<RowStreamDocument> client) {
    return calls.receive(
        client,
        RowStreamDocument.getDefaultInstance(),
        (head, body) -> {
          FileUpload request = GatewayRpcService.upload(head);
          RowBatch batch =
              new RowBatch(request.caller(), request.table(), head.getFormat(), request.options());
          return document(rows.send(batch, body));
        });
  }

  @Override
  public void findChannel(ChannelRequest request, StreamObserver<RowStreamDocument> client) {
    Caller caller = CallerMessages.decode(request.getCaller());
    calls.accept(
        client, () -> document(rows.findChannel(caller, request.getTable(), request.getChannel())));
  }

  private static RowStreamDocument document(Object response) {
    return RowStreamDocument.newBuilder().setJson(GatewayRpcService.json(response)).build();
  }
}
