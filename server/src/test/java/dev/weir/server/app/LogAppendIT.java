package dev.weir.server.app;

import static dev.weir.server.app.TestingLog.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.stream.log.LogLimits;
import dev.weir.engine.stream.log.LogMetrics;
import dev.weir.engine.stream.log.StreamLog;
import dev.weir.engine.stream.log.StreamLog.Receipt;
import dev.weir.engine.write.segment.SegmentSchema;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.component.MetaComponent;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.folder.FolderObjectStore;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool.ManagedBlocker;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests appends whose response from meta is late or lost. */
@Timeout(120)
class LogAppendIT {
  private static final Lifecycle LIFECYCLE = new Lifecycle();

  private static ObjectStore store;
  private static MetaComponent meta;

  private final CompletableFuture<Void> firstAppended = new CompletableFuture<>();

  /** The status with which the first call ends. */
  private final CompletableFuture<Status> firstStatus = new CompletableFuture<>();

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    store = LIFECYCLE.add(FolderObjectStore.open(root.resolve("objects")));
    MetaConfig config =
        MetaConfig.single(root.resolve("meta"), MetaConfig.Bootstrap.standard(null));
    meta = LIFECYCLE.add(new MetaComponent(config, store, root));
  }

  @AfterAll
  static void stop() {
    LIFECYCLE.close();
  }

  @Test
  void shouldAddABatchOnceAlthoughTheResponseWasLost() throws Exception {
    TestingLog log = create("lost", LogLimits.DEFAULT);
    firstStatus.complete(Status.UNAVAILABLE);

    Receipt receipt = log.append("{'id':1}");

    assertThat(receipt).isEqualTo(new Receipt(1, false, -1, 0));
    assertThat(log.append("{'id':2}").sequence()).isEqualTo(2);
  }

  @Test
  void shouldShareOneRecordAmongTheBatchesThatArriveDuringAnAppend() throws Exception {
    TestingLog log = create("shared", LogLimits.DEFAULT);
    send(log, 1);
    firstAppended.get();
    List<FutureTask<Receipt>> waiting = new ArrayList<>();
    for (long offset : new long[] {2, 2, 3}) {
      waiting.add(send(log, offset));
    }

    firstStatus.complete(Status.OK);

    assertThat(waiting).map(task -> task.get().sequence()).containsOnly(2L);
    assertThat(waiting).map(task -> task.get().duplicate()).containsExactly(false, true, false);
  }

  @Test
  void shouldBoundTheBatchesThatWaitInTheGateway() throws Exception {
    TestingLog log = create("bounded", new LogLimits(1 << 20, 100, 1));
    FutureTask<Receipt> first = send(log, 1);

    assertThatThrownBy(() -> log.append("c", 2, "{'id':2}"))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BACKLOG_FULL));

    firstStatus.complete(Status.OK);
    first.get();
    assertThat(log.append("c", 2, "{'id':2}").duplicate()).isFalse();
  }

  /** Starts an append, and returns once it waits for its receipt. */
  private static FutureTask<Receipt> send(TestingLog log, long offset) throws InterruptedException {
    FutureTask<Receipt> append = new FutureTask<>(() -> log.append("c", offset, "{'id':1}"));
    Thread sender = Thread.ofPlatform().daemon().start(append);
    await(() -> append.isDone() || LockSupport.getBlocker(sender) instanceof ManagedBlocker);
    return append;
  }

  private TestingLog create(String table, LogLimits limits) {
    TableIdentifier name = TableIdentifier.of("default", table);
    Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    Table created = meta.node().catalog("default").createTable(name, schema);
    MetaServiceBlockingStub service = meta.service().withInterceptors(new FirstResponse());
    LogMetrics metrics = new LogMetrics(new CollectorRegistry());
    return new TestingLog(
        new StreamLog(service, "default", new SegmentStore(store), limits, metrics, uuid -> {}),
        StreamLog.Target.of(name, created),
        SegmentSchema.of(created));
  }

  private final class FirstResponse implements ClientInterceptor {
    private final AtomicBoolean used = new AtomicBoolean();

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
        MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
      ClientCall<Q, A> call = next.newCall(method, options);
      if (used.getAndSet(true)) {
        return call;
      }
      return new SimpleForwardingClientCall<>(call) {
        @Override
        public void start(Listener<A> listener, Metadata headers) {
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  firstAppended.complete(null);
                  super.onClose(firstStatus.join(), trailers);
                }
              },
              headers);
        }
      };
    }
  }
}
