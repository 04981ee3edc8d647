package dev.weir.engine.protocol.grpc;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.component.GatewayDraining;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Hints;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.StatusJson;
import dev.weir.contracts.query.v1.CallerMessage;
import dev.weir.contracts.query.v1.CancelResponse;
import dev.weir.contracts.query.v1.Chunk;
import dev.weir.contracts.query.v1.DescribeAfterRequest;
import dev.weir.contracts.query.v1.DescriptionDocument;
import dev.weir.contracts.query.v1.ExpectRequest;
import dev.weir.contracts.query.v1.HintResponse;
import dev.weir.contracts.query.v1.HistoryDocument;
import dev.weir.contracts.query.v1.HistoryRequest;
import dev.weir.contracts.query.v1.LoadHead;
import dev.weir.contracts.query.v1.LoadPart;
import dev.weir.contracts.query.v1.LoadResponse;
import dev.weir.contracts.query.v1.PreviewDocument;
import dev.weir.contracts.query.v1.QueryDocument;
import dev.weir.contracts.query.v1.QueryDoorGrpc;
import dev.weir.contracts.query.v1.QueryName;
import dev.weir.contracts.query.v1.ReportDocument;
import dev.weir.contracts.query.v1.RowsRequest;
import dev.weir.contracts.query.v1.StatementRequest;
import dev.weir.contracts.query.v1.UsesDocument;
import dev.weir.contracts.query.v1.UsesRequest;
import dev.weir.contracts.query.v1.WarmRequest;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.contracts.upload.FileUploads;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the gateway's internal gRPC API. Each call runs on its own virtual thread and may
 * block.
 */
final class GatewayRpcService extends QueryDoorGrpc.QueryDoorImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayRpcService.class);
  private static final ObjectMapper JSON = StatusJson.MAPPER;
  private static final long CANCEL_CHECK_MILLIS = 1_000;

  private final QueryGateway gateway;
  private final FileUploads uploads;
  private final AtomicInteger transfers = new AtomicInteger();
  private volatile boolean draining;
  private volatile long lastRequestNanos = System.nanoTime();

  GatewayRpcService(QueryGateway gateway, FileUploads uploads) {
    this.gateway = gateway;
    this.uploads = uploads;
  }

  /** Starts rejecting new queries and uploads. Requests about accepted queries are still served. */
  void startDraining() {
    draining = true;
  }

  /** Returns whether no transfer is active and no query has been requested for {@code nanos}. */
  boolean isQuiet(long nanos) {
    return transfers.get() == 0 && System.nanoTime() - lastRequestNanos >= nanos;
  }

  @Override
  public void submit(StatementRequest request, StreamObserver<QueryDocument> client) {
    accept(client, () -> document(gateway.submit(QueryRequestDecoder.request(request)).status()));
  }

  @Override
  public void run(StatementRequest request, StreamObserver<QueryDocument> client) {
    accept(client, () -> ClientDisconnect.duringGrpcCall(() -> run(request)));
  }

  private QueryDocument run(StatementRequest request) {
    return request.getReadOnceAsJson()
        ? documentWithRows(gateway.runForJson(QueryRequestDecoder.request(request)))
        : document(gateway.run(QueryRequestDecoder.request(request)).status());
  }

  private static QueryDocument documentWithRows(QueryHandle query) {
    QueryStatus status = query.status();
    QueryDocument.Builder document = document(status).toBuilder();
    InlineRows.encodeIfSmall(query, status).ifPresent(document::setJsonRows);
    return document.build();
  }

  @Override
  public void describe(StatementRequest request, StreamObserver<DescriptionDocument> client) {
    accept(
        client,
        () ->
            DescriptionDocument.newBuilder()
                .setJson(json(gateway.describe(QueryRequestDecoder.request(request))))
                .build());
  }

  @Override
  public void expect(ExpectRequest request, StreamObserver<HintResponse> client) {
    accept(
        client,
        () -> {
          gateway.expectQuery(
              request.hasCluster() ? request.getCluster() : null,
              Duration.ofMillis(request.getDelayMillis()));
          return HintResponse.getDefaultInstance();
        });
  }

  @Override
  public void warm(WarmRequest request, StreamObserver<HintResponse> client) {
    accept(
        client,
        () -> {
          gateway.warm(
              request.getShownList().stream().map(QueryRequestDecoder::request).toList(),
              request.getHiddenList().stream().map(QueryRequestDecoder::request).toList());
          return HintResponse.getDefaultInstance();
        });
  }

  @Override
  public void describeAfter(
      DescribeAfterRequest request, StreamObserver<DescriptionDocument> client) {
    accept(
        client,
        () -> {
          List<Removal.Column> columns =
              request.getReplacementList().stream()
                  .map(column -> new Removal.Column(column.getName(), column.getType()))
                  .toList();
          Removal removal =
              new Removal(
                  request.getRelationsList(),
                  request.getColumnsMap(),
                  columns.isEmpty() ? null : new Removal.Replacement(List.of(), columns));
          QueryRequest query = QueryRequestDecoder.request(request.getStatement());
          return DescriptionDocument.newBuilder()
              .setJson(json(gateway.describeAfter(removal, query)))
              .build();
        });
  }

  @Override
  public void read(QueryName name, StreamObserver<QueryDocument> client) {
    respond(client, () -> document(find(name).status()));
  }

  @Override
  public void cancel(QueryName name, StreamObserver<CancelResponse> client) {
    respond(
        client,
        () -> {
          find(name).cancel();
          return CancelResponse.getDefaultInstance();
        });
  }

  @Override
  public void history(HistoryRequest request, StreamObserver<HistoryDocument> client) {
    respond(
        client,
        () ->
            HistoryDocument.newBuilder()
                .setJson(
                    json(
                        gateway.history(
                            CallerMessages.decode(request.getCaller()), request.getLimit())))
                .build());
  }

  @Override
  public void inspect(CallerMessage caller, StreamObserver<ReportDocument> client) {
    respond(
        client,
        () ->
            ReportDocument.newBuilder()
                .setJson(json(gateway.inspect(CallerMessages.decode(caller))))
                .build());
  }

  @Override
  public void uses(UsesRequest request, StreamObserver<UsesDocument> client) {
    respond(
        client,
        () ->
            UsesDocument.newBuilder()
                .setJson(json(gateway.listTableUses(request.getKnownMap())))
                .build());
  }

  @Override
  public void follow(QueryName name, StreamObserver<QueryDocument> client) {
    ServerCallStreamObserver<QueryDocument> call = (ServerCallStreamObserver<QueryDocument>) client;
    // With a cancel handler set, gRPC does not throw when writing to a disconnected client.
    call.setOnCancelHandler(() -> {});
    runAsync(call, () -> streamStatus(find(name), call));
  }

  /**
   * Streams status changes to the client. They are queued because the listener must not block on a
   * slow client; a query has few states, so the queue stays small.
   */
  private static void streamStatus(
      QueryHandle query, ServerCallStreamObserver<QueryDocument> client)
      throws InterruptedException {
    BlockingQueue<QueryStatus> updates = new LinkedBlockingQueue<>();
    try (QueryHandle.Subscription subscription = query.follow(updates::add)) {
      boolean finished = false;
      while (!finished && !client.isCancelled()) {
        QueryStatus status = updates.poll(CANCEL_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        if (status != null) {
          client.onNext(document(status));
          finished = status.state().isFinal();
        }
      }
    }
    client.onCompleted();
  }

  @Override
  public void jsonRows(RowsRequest request, StreamObserver<Chunk> client) {
    stream(
        client,
        out ->
            find(request.getCaller(), request.getId())
                .writeJsonRows(request.getOffset(), request.getRowsMax(), out));
  }

  @Override
  public void arrow(QueryName name, StreamObserver<Chunk> client) {
    stream(client, out -> find(name).writeArrow(out));
  }

  private interface ResponseWriter {
    void writeTo(ChunkedResponseStream out) throws IOException;
  }

  private void stream(StreamObserver<Chunk> client, ResponseWriter writer) {
    ServerCallStreamObserver<Chunk> call = (ServerCallStreamObserver<Chunk>) client;
    ChunkedResponseStream out = new ChunkedResponseStream(call);
    runAsync(
        call,
        () -> {
          writer.writeTo(out);
          out.close();
        });
  }

  @Override
  public StreamObserver<LoadPart> load(StreamObserver<LoadResponse> client) {
    return receive(client, LoadResponse.getDefaultInstance(), this::accept);
  }

  /** Consumes the body of a call that sends a header and chunks. */
  interface BodyHandler<R> {
    R handle(LoadHead head, InputStream body) throws IOException;
  }

  /**
   * Receives a body, or rejects the call if the gateway is draining.
   *
   * @param ready the response that signals the client to send the body
   */
  <R> StreamObserver<LoadPart> receive(StreamObserver<R> client, R ready, BodyHandler<R> handler) {
    ServerCallStreamObserver<R> call = (ServerCallStreamObserver<R>) client;
    LoadReceiver file = new LoadReceiver(call);
    if (draining) {
      client.onError(GatewayDraining.rejection());
      return file;
    }
    runAsync(
        call,
        () -> {
          LoadPart first = file.take();
          if (first == null || !first.hasHead()) {
            throw new WeirException(
                ErrorCode.BAD_REQUEST,
                "the first message of an upload must be its header",
                "Upload the file with a Weir client.");
          }
          client.onNext(ready);
          client.onNext(handler.handle(first.getHead(), file));
          client.onCompleted();
        });
    return file;
  }

  private LoadResponse accept(LoadHead head, InputStream file) throws IOException {
    if (head.getPreview()) {
      ByteString preview = json(uploads.preview(upload(head), file));
      return LoadResponse.newBuilder()
          .setPreview(PreviewDocument.newBuilder().setJson(preview))
          .build();
    }
    return LoadResponse.newBuilder().setQuery(document(uploads.load(upload(head), file))).build();
  }

  static FileUpload upload(LoadHead head) {
    Map<String, List<String>> options =
        head.getOptionsList().stream()
            .collect(
                Collectors.toMap(
                    LoadHead.Option::getName, option -> List.copyOf(option.getValuesList())));
    return new FileUpload(
        CallerMessages.decode(head.getCaller()),
        head.getTable(),
        head.hasFormat() ? head.getFormat() : null,
        head.getFileName(),
        head.getBytes(),
        options);
  }

  private QueryHandle find(QueryName name) {
    return find(name.getCaller(), name.getId());
  }

  private QueryHandle find(CallerMessage caller, String id) {
    QueryHandle found =
        gateway
            .find(id, CallerMessages.decode(caller))
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.QUERY_NOT_FOUND,
                        "Query '" + id + "' does not exist or has expired.",
                        Hints.RESULT_GONE));
    lastRequestNanos = System.nanoTime();
    return found;
  }

  /**
   * Handles a call that starts a query, or rejects it if the gateway is draining. The call also
   * postpones shutdown, because the client will request the rows next.
   */
  <A> void accept(StreamObserver<A> client, Supplier<A> work) {
    if (draining) {
      client.onError(GatewayDraining.rejection());
      return;
    }
    respond(client, work);
    lastRequestNanos = System.nanoTime();
  }

  private static <A> void respond(StreamObserver<A> client, Supplier<A> work) {
    A response;
    try {
      response = work.get();
    } catch (RuntimeException | Error e) {
      client.onError(MetaErrors.toStatus(failure(e)));
      return;
    }
    client.onNext(response);
    client.onCompleted();
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Runs the task on a new thread, because the call's thread must stay free to deliver readiness
   * notifications.
   */
  private void runAsync(ServerCallStreamObserver<?> client, Task task) {
    var unused = transfers.incrementAndGet();
    Thread.ofVirtual()
        .name("gateway-rpc")
        .start(
            () -> {
              try {
                task.run();
              } catch (IOException e) {
                fail(
                    client,
                    new WeirException(
                        ErrorCode.INTERNAL,
                        "the transfer was interrupted: " + e.getMessage(),
                        "Retry the request.",
                        e));
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                fail(
                    client,
                    new WeirException(ErrorCode.UNAVAILABLE, "the gateway is shutting down"));
              } catch (RuntimeException | Error e) {
                fail(client, failure(e));
              } finally {
                // After a long wait or transfer, the client still needs time for its next request.
                lastRequestNanos = System.nanoTime();
                transfers.decrementAndGet();
              }
            });
  }

  private static void fail(ServerCallStreamObserver<?> client, WeirException failure) {
    if (!client.isCancelled()) {
      client.onError(MetaErrors.toStatus(failure));
    }
  }

  private static WeirException failure(Throwable e) {
    if (e instanceof WeirException known) {
      return known;
    }
    LOG.error("a gateway gRPC call failed with an unexpected internal error", e);
    return new WeirException(
        ErrorCode.INTERNAL,
        "the gateway failed with an internal error: " + e.getClass().getSimpleName(),
        "See the gateway's log for details.",
        e);
  }

  private static QueryDocument document(QueryStatus status) {
    return QueryDocument.newBuilder().setJson(json(status)).build();
  }

  static ByteString json(Object value) {
    return ByteString.copyFrom(InternalJson.writeBytes(JSON, value));
  }
}
