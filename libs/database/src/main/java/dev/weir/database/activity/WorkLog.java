package dev.weir.database.activity;

import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.Payer;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Adds the work of one process to the bill, in the background and exactly once. Thread-safe. */
public final class WorkLog implements AutoCloseable {
  private static final long BUFFER_BYTES_MAX = 24L << 20;
  private static final int ENTRY_BYTES = 500;
  private static final Duration PRUNING_INTERVAL = Duration.ofHours(1);

  private record Entry(long number, MeteredWork work) {}

  private final String id = UUID.randomUUID().toString();
  private final Supplier<MetadataDatabase> database;
  private final Function<MeteredWork, Payer> payerOf;
  private final LongConsumer onDropped;
  private final BatchWriter<Entry> writer;
  private final PeriodicTask pruning;
  private long recorded;

  /**
   * @param payerOf returns the payer of work; not called on the request path
   * @param onDropped receives the number of entries that exceeded the buffer during an outage
   */
  WorkLog(
      Supplier<MetadataDatabase> database,
      Function<MeteredWork, Payer> payerOf,
      LongConsumer onDropped) {
    this.database = database;
    this.payerOf = payerOf;
    this.onDropped = onDropped;
    this.writer = new BatchWriter<>("bill", BUFFER_BYTES_MAX, new Sink());
    this.pruning =
        PeriodicTask.every(
                "bill-retention",
                PRUNING_INTERVAL,
                () -> database.get().transact(BillIncrements::prune))
            .start();
  }

  /** Records work without waiting for the database. */
  public synchronized void record(MeteredWork work) {
    writer.add(new Entry(++recorded, work));
  }

  public void flush() {
    writer.flush();
  }

  @Override
  public void close() {
    pruning.stop();
    writer.close();
  }

  private final class Sink implements BatchWriter.Sink<Entry> {
    @Override
    public void write(List<Entry> batch) {
      List<Payer> payers = batch.stream().map(Entry::work).map(payerOf).toList();
      database
          .get()
          .transact(
              connection -> {
                long written = advance(connection, batch.getLast());
                BillIncrements increments = new BillIncrements();
                for (int i = 0; i < batch.size(); i++) {
                  if (batch.get(i).number() > written) {
                    increments.addWork(batch.get(i).work(), payers.get(i));
                  }
                }
                increments.write(connection);
                return increments;
              });
    }

    /** Stores the number of the last entry, and returns the previous number. */
    private long advance(Connection connection, Entry last) throws SQLException {
      Optional<Long> written =
          JdbcStatements.find(
              connection,
              "SELECT last_entry FROM usage_writer WHERE id = ? FOR UPDATE",
              row -> row.getLong(1),
              id);
      JdbcStatements.update(
          connection,
          written.isPresent()
              ? "UPDATE usage_writer SET last_entry = ?, used_day = ? WHERE id = ?"
              : "INSERT INTO usage_writer (last_entry, used_day, id) VALUES (?, ?, ?)",
          Math.max(last.number(), written.orElse(0L)),
          TimeUnit.SECONDS.toDays(last.work().end().getEpochSecond()),
          id);
      return written.orElse(0L);
    }

    @Override
    public long bytes(Entry entry) {
      return ENTRY_BYTES;
    }

    @Override
    public void dropped(long entries) {
      onDropped.accept(entries);
    }
  }
}
