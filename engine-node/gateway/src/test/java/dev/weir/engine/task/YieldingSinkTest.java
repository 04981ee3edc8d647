package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.OverflowQueue;
import dev.weir.engine.result.OverflowStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class YieldingSinkTest {
  private static final int BATCH_ROWS = 10;

  @TempDir Path folder;
  private final BufferAllocator allocator = new RootAllocator();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final QueryCanceller canceller = new QueryCanceller(timer);
  private final TestingSlot slot = new TestingSlot();
  private final TestingReader reader = new TestingReader();
  private int produced;

  @AfterEach
  void leaveNothingBehind() {
    timer.shutdownNow();
    allocator.close();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldFreeTheSlotAndSendTheSpooledRowsInOrder() throws IOException {
    OverflowStore store = store(1 << 20);
    try (YieldingSink sink = sink(store)) {
      // Given a reader that accepts three rows at a time
      reader.quota = () -> 3;
      produce(sink, 5);
      sink.end();
      assertThat(store.bytes()).isPositive();
      assertThat(reader.ended).isFalse();

      // When it reads on only after the slot is free
      reader.quota = () -> slot.closed ? 3 : 0;
      sink.finish();
    }

    assertThat(reader.rows).isEqualTo(IntStream.range(0, produced).boxed().toList());
    assertThat(reader.ended).isTrue();
    assertThat(store.bytes()).isZero();
  }

  @Test
  void shouldSpoolForAReaderThatIsSlowButNeverStalls() throws IOException {
    OverflowStore store = store(1 << 20);
    YieldingSink.Timing timing =
        new YieldingSink.Timing(Duration.ZERO, Duration.ofMillis(5), Duration.ofDays(1));
    try (YieldingSink sink = new YieldingSink(reader, slot, canceller, store, timing)) {
      // Given a reader that takes some time for each row, but accepts one from every offer
      reader.quota =
          () -> {
            LockSupport.parkNanos(100_000);
            return 1;
          };

      produce(sink, 50);

      assertThat(store.bytes()).isPositive();
      sink.finish();
    }
    assertThat(reader.rows).isEqualTo(IntStream.range(0, produced).boxed().toList());
  }

  @Test
  void shouldFailWhenTheSpoolIsFullAndAnotherQueryWaits() {
    OverflowStore store = store(1_000);
    try (YieldingSink sink = sink(store)) {
      assertThatThrownBy(() -> produce(sink, 1_000))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.RESULT_TOO_LARGE))
          .hasMessageContaining("other queries waited");
      assertThat(store.bytes()).isBetween(1_000L, 1_500L);
    }
    assertThat(store.bytes()).isZero();
  }

  @Test
  void shouldReturnToBackpressureWhenNoQueryWaits() throws IOException {
    OverflowStore store = store(1);
    try (YieldingSink sink = sink(store)) {
      // Given a full spool
      produce(sink, 1);
      assertThat(store.bytes()).isPositive();

      // When the reader stalls again and again, but no query waits
      slot.contended = false;
      reader.quota = () -> reader.offers % 5 == 0 ? 1 : 0;
      produce(sink, 3);

      assertThat(store.bytes()).isZero();
      assertThat(reader.rows).isEqualTo(IntStream.range(0, produced).boxed().toList());
    }
  }

  @Test
  void shouldStopACancelledQueryWhoseReaderHasStalled() {
    slot.contended = false;
    WeirException reason = new WeirException(ErrorCode.CANCELLED, "the query was cancelled");
    canceller.stop(reason);

    try (YieldingSink sink = sink(store(1))) {
      assertThatThrownBy(() -> produce(sink, 1)).isSameAs(reason);
    }
  }

  @Test
  void shouldLeaveRoomForOthersWhenAPrincipalHasFilledItsShare() throws IOException {
    OverflowStore store = store(1);
    try (YieldingSink ada = sink(store);
        OverflowQueue second = store.open("ada");
        OverflowQueue bob = store.open("bob");
        VectorSchemaRoot batch = nextBatch()) {
      produce(ada, 1);

      assertThat(second.offer(batch, 0)).isZero();
      assertThat(bob.offer(batch, 0)).isEqualTo(BATCH_ROWS);
    }
  }

  @Test
  void shouldLimitTheFilesOfEachPrincipal() {
    OverflowStore store = store(1);
    List<OverflowQueue> open = Stream.generate(() -> store.open("ada")).limit(32).toList();

    assertThat(store.open("ada")).isNull();
    assertThat(store.open("bob")).isNotNull();
    open.getFirst().close();
    assertThat(store.open("ada")).isNotNull();
  }

  private OverflowStore store(long bytesPerPrincipalMax) {
    return new OverflowStore(
        new OverflowStore.Config(folder, 1 << 20, bytesPerPrincipalMax, 0), allocator, bytes -> {});
  }

  private YieldingSink sink(OverflowStore store) {
    YieldingSink.Timing atOnce =
        new YieldingSink.Timing(Duration.ZERO, Duration.ZERO, Duration.ZERO);
    return new YieldingSink(reader, slot, canceller, store, atOnce);
  }

  private void produce(BatchSink sink, int batches) throws IOException {
    for (int i = 0; i < batches; i++) {
      try (VectorSchemaRoot batch = nextBatch()) {
        sink.batch(batch);
      }
    }
  }

  private VectorSchemaRoot nextBatch() {
    IntVector values = new IntVector("n", allocator);
    for (int row = 0; row < BATCH_ROWS; row++) {
      values.setSafe(row, produced++);
    }
    values.setValueCount(BATCH_ROWS);
    return VectorSchemaRoot.of(values);
  }

  private static final class TestingSlot implements AdmissionController.Permit {
    private boolean contended = true;
    private boolean closed;

    @Override
    public String principal() {
      return "ada";
    }

    @Override
    public boolean isAdditional() {
      return false;
    }

    @Override
    public boolean hasActiveRival() {
      return contended;
    }

    @Override
    public boolean isContended() {
      return contended && !closed;
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  /** A reader that accepts a limited number of rows from each offer. */
  private static final class TestingReader implements BatchSink {
    private final List<Integer> rows = new ArrayList<>();
    private IntSupplier quota = () -> 0;
    private int offers;
    private boolean ended;

    @Override
    public void start(Schema schema) {}

    @Override
    public void batch(VectorSchemaRoot batch) {
      throw new AssertionError("the query would block on its reader");
    }

    @Override
    public int offer(VectorSchemaRoot batch, int from, long waitNanos) {
      offers++;
      int end = Math.min(batch.getRowCount(), from + quota.getAsInt());
      IntStream.range(from, end).map(((IntVector) batch.getVector(0))::get).forEach(rows::add);
      return end;
    }

    @Override
    public void end() {
      ended = true;
    }
  }
}
