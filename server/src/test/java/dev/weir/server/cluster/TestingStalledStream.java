package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.result.BatchSink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** A streamed query whose client reads nothing at first. Its first column must number the rows. */
final class TestingStalledStream implements AutoCloseable {
  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch resumed = new CountDownLatch(1);
  private final FutureTask<QueryStatus> query;
  private long rows;

  /** Starts the query, and waits until it has a slot. */
  TestingStalledStream(EngineGateway gateway, QueryRequest request) throws InterruptedException {
    query = new FutureTask<>(() -> gateway.stream(request, new Reader(), handle -> {}));
    Thread.ofPlatform().daemon().start(query);
    started.await();
  }

  /** Reads the result and returns the number of rows. */
  long readAll() throws InterruptedException, ExecutionException {
    resumed.countDown();
    assertThat(query.get().error()).isNull();
    return rows;
  }

  @Override
  public void close() {
    resumed.countDown();
  }

  private final class Reader implements BatchSink {
    @Override
    public void start(Schema schema) {
      started.countDown();
    }

    @Override
    public void batch(VectorSchemaRoot batch) throws IOException {
      int unused = offer(batch, 0, Long.MAX_VALUE);
    }

    @Override
    public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
      try {
        if (!resumed.await(waitNanos, TimeUnit.NANOSECONDS)) {
          return from;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      assertThat(batch.getVector(0).getObject(from)).isEqualTo(rows);
      rows += batch.getRowCount() - from;
      return batch.getRowCount();
    }
  }
}
