package dev.weir.web.remote;

import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.v1.CallerMessage;
import dev.weir.contracts.query.v1.Chunk;
import dev.weir.contracts.query.v1.QueryDocument;
import dev.weir.contracts.query.v1.QueryDoorGrpc.QueryDoorBlockingV2Stub;
import dev.weir.contracts.query.v1.QueryName;
import dev.weir.contracts.query.v1.RowsRequest;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A handle for a query on a gateway in another process. */
final class RemoteQuery implements QueryHandle {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteQuery.class);

  /**
   * How long a fetched query status is reused. This saves a second gateway call when the status is
   * read right after the query was looked up.
   */
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final QueryDoorBlockingV2Stub gateway;
  private final CallerMessage caller;
  private final String id;

  /** All rows as JSON, if the gateway sent them with the status. */
  private final @Nullable ByteString jsonRows;

  private volatile CachedStatus last;

  private record CachedStatus(QueryStatus status, long nanos) {
    static CachedStatus now(QueryStatus status) {
      return new CachedStatus(status, System.nanoTime());
    }

    boolean isFresh() {
      return status.state().isFinal() || System.nanoTime() - nanos < FRESH_NANOS;
    }
  }

  RemoteQuery(QueryDoorBlockingV2Stub gateway, Caller caller, QueryDocument document) {
    QueryStatus first = GatewayResponses.status(document.getJson());
    this.jsonRows = document.hasJsonRows() ? document.getJsonRows() : null;
    this.gateway = gateway;
    this.caller = CallerMessages.encode(caller);
    this.id = first.id();
    this.last = CachedStatus.now(first);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public QueryStatus status() {
    CachedStatus cached = last;
    if (cached.isFresh()) {
      return cached.status();
    }
    try {
      return update(gateway.read(name()));
    } catch (StatusException e) {
      throw failure(e);
    }
  }

  private WeirException failure(StatusException e) {
    return GatewayFailures.of(e, GatewayFailures.isReadOnly(last.status().sql()));
  }

  private QueryStatus update(QueryDocument document) {
    QueryStatus status = GatewayResponses.status(document.getJson());
    last = CachedStatus.now(status);
    return status;
  }

  private QueryName name() {
    return QueryName.newBuilder().setCaller(caller).setId(id).build();
  }

  @Override
  public QueryStatus await() throws InterruptedException {
    if (!last.status().state().isFinal()) {
      BlockingClientCall<?, QueryDocument> updates = gateway.follow(name());
      try {
        for (QueryDocument next = updates.read(); next != null; next = updates.read()) {
          update(next);
        }
      } catch (StatusException e) {
        throw failure(e);
      } finally {
        updates.cancel("the caller stopped waiting", null);
      }
    }
    return status();
  }

  @Override
  public Subscription follow(Consumer<QueryStatus> listener) {
    QueryStatus now = status();
    if (now.state().isFinal()) {
      listener.accept(now);
      return () -> {};
    }
    BlockingClientCall<?, QueryDocument> updates = gateway.follow(name());
    AtomicBoolean closed = new AtomicBoolean();
    Thread.ofVirtual().name("query-news").start(() -> forwardUpdates(updates, listener, closed));
    return () -> {
      closed.set(true);
      updates.cancel("the subscription was closed", null);
    };
  }

  /**
   * Forwards status updates to the listener. If the gateway is lost, reports the query as failed.
   */
  private void forwardUpdates(
      BlockingClientCall<?, QueryDocument> updates,
      Consumer<QueryStatus> listener,
      AtomicBoolean closed) {
    try {
      for (QueryDocument next = updates.read(); next != null; next = updates.read()) {
        listener.accept(update(next));
      }
    } catch (StatusException e) {
      if (!closed.get()) {
        listener.accept(LostQuery.of(last.status(), failure(e)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (WeirException e) {
      LOG.warn("failed to process a status update from the gateway: query=" + id, e);
      listener.accept(LostQuery.of(last.status(), e));
    }
  }

  @Override
  public void cancel() {
    try {
      var unused = gateway.cancel(name());
    } catch (StatusException e) {
      WeirException failure = GatewayFailures.of(e, true);
      if (failure.code() != ErrorCode.QUERY_NOT_FOUND) {
        throw failure;
      }
    }
  }

  @Override
  public void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException {
    if (jsonRows != null && offset == 0 && rowsMax >= last.status().stats().rowsReturned()) {
      jsonRows.writeTo(out);
      return;
    }
    RowsRequest rows =
        RowsRequest.newBuilder()
            .setCaller(caller)
            .setId(id)
            .setOffset(offset)
            .setRowsMax(rowsMax)
            .build();
    write(gateway.jsonRows(rows), out);
  }

  @Override
  public void writeArrow(OutputStream out) throws IOException {
    write(gateway.arrow(name()), out);
  }

  private void write(BlockingClientCall<?, Chunk> pieces, OutputStream out) throws IOException {
    try {
      for (Chunk piece = pieces.read(); piece != null; piece = pieces.read()) {
        piece.getContent().writeTo(out);
      }
    } catch (StatusException e) {
      throw failure(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.UNAVAILABLE, "the server is stopping");
    } finally {
      pieces.cancel("the caller stopped reading", null);
    }
  }
}
