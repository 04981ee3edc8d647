package dev.weir.e2e.acceptance;

import dev.weir.operator.runtime.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Sends seeded upserts and deletes from a background thread, and tracks the rows that must result.
 * A batch is sent again until it is acknowledged.
 */
final class ChangeLoad implements AutoCloseable {
  static final String COLUMNS = "(id BIGINT PRIMARY KEY, amount BIGINT)";
  private static final int BATCH = 50;
  private static final int HOT_KEYS = 500;
  private static final long PERIOD_MILLIS = 250;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Random random = new Random(40);
  private final Map<Long, Long> rows = new ConcurrentHashMap<>();
  private final AtomicLong batches = new AtomicLong();
  private final AtomicLong attempts = new AtomicLong();
  private final Sender sender;
  private final Future<?> running;
  private long nextKey = HOT_KEYS;

  /** One change; the amount is null for a delete. */
  record Change(long id, Long amount) {
    String json() {
      return amount == null
          ? "{\"_op\":\"delete\",\"id\":%d}".formatted(id)
          : "{\"id\":%d,\"amount\":%d}".formatted(id, amount);
    }
  }

  /** Sends a batch, and returns once it is acknowledged. */
  interface Sender {
    void send(long offset, List<Change> batch) throws Exception;
  }

  ChangeLoad(Sender sender) {
    this.sender = sender;
    running = timer.scheduleWithFixedDelay(this::send, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Half of the keys are written only once, so that no later change hides a lost one. */
  private void send() {
    List<Change> batch = new ArrayList<>();
    for (int i = 0; i < BATCH; i++) {
      long id = i % 2 == 0 ? nextKey++ : random.nextInt(HOT_KEYS);
      batch.add(
          new Change(
              id, id < HOT_KEYS && random.nextInt(4) == 0 ? null : (Long) random.nextLong()));
    }
    try {
      Eventually.holds(
          () -> {
            attempts.incrementAndGet();
            sender.send(batches.get(), batch);
          });
    } catch (Exception failure) {
      throw new AssertionError("batch " + batches + " was never acknowledged", failure);
    }
    batch.forEach(change -> rows.compute(change.id(), (id, before) -> change.amount()));
    batches.incrementAndGet();
  }

  /** Sends a batch to the topic {@code changes}. */
  static void produce(Producer<String, String> producer, List<Change> batch) throws Exception {
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    for (Change change : batch) {
      sent.add(producer.send(new ProducerRecord<>("changes", "" + change.id(), change.json())));
    }
    for (Future<RecordMetadata> each : sent) {
      each.get();
    }
  }

  /** Sends a batch to the table {@code from_api}, on the channel {@code load}. */
  static void post(AcceptanceRestClient web, long offset, List<Change> batch) throws Exception {
    String body = batch.stream().map(Change::json).collect(Collectors.joining("\n"));
    web.call("POST", "/api/v1/tables/default.from_api/rows?channel=load&offset=" + offset, body);
  }

  /** Returns the expected rows as {@code id|amount}. */
  List<String> rows() {
    return rows.entrySet().stream().map(row -> row.getKey() + "|" + row.getValue()).toList();
  }

  long acknowledgedBatches() {
    return batches.get();
  }

  /** Returns the number of requests, including those that failed. */
  long attempts() {
    return attempts.get();
  }

  /** Waits for the current batch, and fails if a batch could not be sent. */
  @Override
  public void close() {
    timer.close();
    if (running.state() == Future.State.FAILED) {
      throw new AssertionError(running.exceptionNow());
    }
  }
}
