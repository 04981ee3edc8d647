package dev.weir.engine.stream.kafka;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.source.KafkaSettings;
import dev.weir.engine.stream.source.KafkaSettings.StartPosition;
import dev.weir.engine.stream.source.PendingChanges;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.engine.stream.source.SourceProgress;
import dev.weir.engine.stream.source.StreamErrors;
import dev.weir.storage.iceberg.StreamOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.iceberg.Table;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;

/** One run of a Kafka Stream: reads for a commit interval, commits, and repeats. */
final class TopicReplication implements AutoCloseable {
  private static final String OFFSETS = "offsets";
  private static final String TOPIC_ID = "topic-id";
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(250);

  /** Bounds the time between two checks of the topic, whatever the commit interval is. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private static final int STALLED_CHECKS = 12;
  private static final long NO_TIMESTAMP = Long.MAX_VALUE;

  private final SourceContext context;
  private final KafkaSettings kafka;
  private final TopicReader reader;
  private final PendingChanges pending;
  private final RecordDecoder decoder;

  /** The next offset of each partition: in the table, and after the pending records. */
  private final Map<Integer, Long> committed = new TreeMap<>();

  private final Map<Integer, Long> positions = new TreeMap<>();
  private Map<String, String> stored;
  private long oldestPendingMillis = NO_TIMESTAMP;
  private long newestReadMillis = NO_TIMESTAMP;
  private int checksWithoutProgress;

  TopicReplication(SourceContext context, KafkaSettings kafka, TopicReader reader) {
    this.context = context;
    this.kafka = kafka;
    this.reader = reader;
    Table table = context.loadTable(kafka.target());
    if (table.schema().identifierFieldIds().isEmpty()) {
      throw new WeirException(
          ErrorCode.PRIMARY_KEY_MISSING,
          "the table " + kafka.table() + " has no primary key",
          "Create the table with a primary key; records are applied as upserts and deletes.");
    }
    stored = context.offsets(table);
    pending = new PendingChanges(context, kafka.target(), table);
    decoder = new RecordDecoder(kafka.format(), table);
  }

  void run() throws InterruptedException {
    start();
    while (true) {
      check();
      Duration interval = StreamOptions.commitInterval(pending.table().properties());
      long end = System.nanoTime() + interval.toNanos();
      while (read(end)) {
        check();
      }
      commit();
    }
  }

  private void start() throws InterruptedException {
    List<Integer> partitions = reader.partitions();
    reader.assign(partitions);
    // This request also fetches the topic's ID.
    Map<Integer, Long> initial =
        kafka.startPosition() == StartPosition.LATEST
            ? reader.endOffsets(partitions)
            : reader.firstOffsets(partitions);
    requireSameTopic();
    if (stored.containsKey(OFFSETS)) {
      Splitter.on(',')
          .withKeyValueSeparator(':')
          .split(stored.get(OFFSETS))
          .forEach(
              (partition, next) -> committed.put(Integer.valueOf(partition), Long.valueOf(next)));
      positions.putAll(committed);
    } else {
      // Stored at once, because the end of the topic is different after a restart.
      positions.putAll(initial);
      commit();
    }
    reader.assign(positions.keySet());
    reader.seek(positions);
  }

  /** Reads until the next check or commit is due, and returns whether the commit can wait. */
  private boolean read(long commitNanos) throws InterruptedException {
    long checkNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
    while (System.nanoTime() - checkNanos < 0) {
      long leftNanos = commitNanos - System.nanoTime();
      if (leftNanos <= 0 || pending.isFull(PendingChanges.COMMIT_BYTES)) {
        return false;
      }
      ConsumerRecords<byte[], byte[]> records =
          reader.poll(Duration.ofNanos(Math.min(leftNanos, POLL_TIMEOUT.toNanos())));
      requireSameTopic();
      if (!records.isEmpty() && pending.isEmpty()) {
        Table current = reloadTable();
        pending.setTable(current);
        decoder.setTable(current);
      }
      for (ConsumerRecord<byte[], byte[]> record : records) {
        decoder.add(pending.builder(), record, positions.size());
        if (record.timestamp() >= 0) {
          oldestPendingMillis = Math.min(oldestPendingMillis, record.timestamp());
          newestReadMillis = record.timestamp();
        }
      }
      if (!records.nextOffsets().isEmpty()) {
        checksWithoutProgress = 0;
      }
      // These also pass aborted records and transaction markers.
      records.nextOffsets().forEach((name, next) -> positions.put(name.partition(), next.offset()));
    }
    return true;
  }

  private void requireSameTopic() {
    String expected = stored.get(TOPIC_ID);
    String actual = reader.topicId();
    if (expected != null && actual != null && !expected.equals(actual)) {
      throw StreamErrors.resyncRequired(
          "the topic %s was created again or is in another cluster: its ID is %s, not %s"
              .formatted(kafka.topic(), actual, expected));
    }
  }

  /** Picks up new partitions, and reports the lag. Fails if the brokers do not respond. */
  private void check() throws InterruptedException {
    List<Integer> partitions = reader.partitions();
    Map<Integer, Long> ends = reader.endOffsets(partitions);
    requireSameTopic();
    Map<Integer, Long> added = new HashMap<>();
    partitions.stream()
        .filter(each -> !positions.containsKey(each))
        .forEach(each -> added.put(each, 0L));
    if (!added.isEmpty()) {
      positions.putAll(added);
      reader.assign(positions.keySet());
      reader.seek(added);
    }
    report(ends);
  }

  private void report(Map<Integer, Long> ends) {
    long lagRecords = 0;
    Map<String, String> shown = new HashMap<>();
    for (int partition : positions.keySet()) {
      long next = committed.getOrDefault(partition, 0L);
      long lag = Math.max(0, ends.getOrDefault(partition, next) - next);
      lagRecords += lag;
      shown.put(
          Integer.toString(partition),
          lag == 0 ? Long.toString(next) : next + " (lag " + lag + ")");
    }
    if (lagRecords == 0) {
      newestReadMillis = NO_TIMESTAMP;
    }
    // Without pending records, the next record is no older than the last one that was read.
    long oldestMillis = Math.min(oldestPendingMillis, newestReadMillis);
    long lagSeconds =
        Duration.ofMillis(Math.max(0, System.currentTimeMillis() - oldestMillis)).toSeconds();
    List<String> warnings = new ArrayList<>(decoder.warnings());
    boolean unread =
        ends.entrySet().stream().anyMatch(end -> end.getValue() > positions.get(end.getKey()));
    checksWithoutProgress = unread ? checksWithoutProgress + 1 : 0;
    if (checksWithoutProgress >= STALLED_CHECKS) {
      warnings.add(
          "The topic has unread records, but none arrive. Check the brokers, and that no record batch exceeds %d MiB."
              .formatted(ConsumerInternals.RESPONSE_BYTES_MAX >> 20));
    }
    context.report(new SourceProgress(false, lagSeconds, lagRecords, null, shown, warnings));
  }

  private void commit() throws InterruptedException {
    if (positions.equals(committed)) {
      return;
    }
    Table current = reloadTable();
    if (pending.hasRejections() && !current.schema().sameSchema(pending.table().schema())) {
      // The table may have been altered for exactly the records that were rejected.
      pending.discard();
      positions.replaceAll((partition, next) -> committed.getOrDefault(partition, 0L));
      reader.seek(positions);
    } else {
      Map<String, String> updates = new HashMap<>();
      updates.put(OFFSETS, Joiner.on(',').withKeyValueSeparator(':').join(positions));
      String topicId = reader.topicId();
      if (topicId != null) {
        updates.put(TOPIC_ID, topicId);
      }
      stored = pending.commit(stored, updates);
      committed.putAll(positions);
      oldestPendingMillis = NO_TIMESTAMP;
    }
  }

  private Table reloadTable() {
    Table current = context.loadTable(kafka.target());
    if (!current.uuid().equals(pending.table().uuid())) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "the table " + kafka.table() + " was dropped and created again",
          "The Stream's next attempt fills the new table from the Stream's start position.");
    }
    return current;
  }

  @Override
  public void close() {
    pending.close();
  }
}
