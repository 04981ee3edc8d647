package dev.weir.queue.database;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.DatabaseKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.InProcessTopics;
import dev.weir.queue.Topics;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Delivers messages through a table that every process polls. Used for MySQL, which has no
 * notifications, and for PostgreSQL behind a connection pooler, because PgBouncer in transaction
 * mode accepts LISTEN but delivers no notifications. Thread-safe.
 */
final class PolledTopics implements Topics, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final long RETENTION_MILLIS = TimeUnit.MINUTES.toMillis(2);
  private static final int BATCH_MAX = 500;

  /** On average, one in this many messages triggers the deletion of expired messages. */
  private static final int SWEEP_EVERY = 100;

  /**
   * Key of the PostgreSQL advisory lock that serializes publishers. The value is "weir" in ASCII.
   */
  private static final long PUBLISH_LOCK = 0x77656972L;

  /** The row of {@code held_lock} that does the same in MySQL. No lock of Weir has this name. */
  private static final String PUBLISH_LOCK_ROW = "#topics";

  private final MetadataDatabase database;
  private final InProcessTopics listeners;
  private final PeriodicTask polls;

  /** The id of the last delivered message. Confined to the polling thread once it has started. */
  private long position;

  private boolean lastPollFailed;

  private record Message(long id, String topic, String text) {}

  PolledTopics(MetadataDatabase database, InProcessTopics listeners) {
    this.database = database;
    this.listeners = listeners;
    this.position = database.transact(PolledTopics::lastId);
    this.polls = PeriodicTask.paced("topics", POLL_INTERVAL, this::poll).start();
  }

  @Override
  public void publish(String topic, String message) {
    InProcessTopics.requireWithinSizeLimit(topic, message);
    database.transact(connection -> insert(connection, topic, message));
  }

  private int insert(Connection connection, String topic, String message) throws SQLException {
    long now = JdbcStatements.now(connection);
    lockPublishers(connection);
    int inserted =
        JdbcStatements.update(
            connection,
            "INSERT INTO topic_message (topic, message, created_at) VALUES (?, ?, ?)",
            topic,
            message,
            now);
    if (ThreadLocalRandom.current().nextInt(SWEEP_EVERY) == 0) {
      JdbcStatements.update(
          connection, "DELETE FROM topic_message WHERE created_at < ?", now - RETENTION_MILLIS);
    }
    return inserted;
  }

  /**
   * Serializes publishers until they commit, so that message IDs become visible in order. Otherwise
   * a reader could skip a message with a lower ID that commits late.
   */
  private void lockPublishers(Connection connection) throws SQLException {
    if (database.kind() == DatabaseKind.MYSQL) {
      JdbcStatements.update(
          connection,
          "INSERT INTO held_lock (name, holder, held_until) VALUES (?, '', 0)"
              + " ON DUPLICATE KEY UPDATE held_until = 0",
          PUBLISH_LOCK_ROW);
      return;
    }
    // Commit asynchronously. Messages need not survive a crash, and a synchronous commit would hold
    // the publish lock during the disk flush.
    JdbcStatements.update(connection, "SET LOCAL synchronous_commit = off");
    JdbcStatements.list(connection, "SELECT pg_advisory_xact_lock(?)", row -> true, PUBLISH_LOCK);
  }

  @Override
  public Subscription subscribe(String topic, Consumer<String> listener) {
    return listeners.subscribe(topic, listener);
  }

  private Duration poll() {
    if (lastPollFailed) {
      // Move the read position back if necessary: after a database crash or failover, the
      // newest messages may be lost and their IDs reused.
      position = Math.min(position, database.transact(PolledTopics::lastId));
    }
    lastPollFailed = true;
    int delivered = deliver();
    lastPollFailed = false;
    return delivered == BATCH_MAX ? Duration.ZERO : POLL_INTERVAL;
  }

  private int deliver() {
    List<Message> messages =
        database.transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT id, topic, message FROM topic_message WHERE id > ? ORDER BY id LIMIT ?",
                    row -> new Message(row.getLong(1), row.getString(2), row.getString(3)),
                    position,
                    BATCH_MAX));
    for (Message message : messages) {
      position = message.id();
      listeners.publish(message.topic(), message.text());
    }
    return messages.size();
  }

  private static long lastId(Connection connection) throws SQLException {
    return JdbcStatements.find(
            connection, "SELECT COALESCE(MAX(id), 0) FROM topic_message", row -> row.getLong(1))
        .orElseThrow();
  }

  @Override
  public void close() {
    polls.stop();
  }
}
