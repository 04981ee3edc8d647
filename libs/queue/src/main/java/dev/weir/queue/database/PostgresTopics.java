package dev.weir.queue.database;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.InProcessTopics;
import dev.weir.queue.Topics;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers messages through PostgreSQL's LISTEN and NOTIFY on one dedicated connection. Messages
 * are lost while that connection is down. Thread-safe.
 */
final class PostgresTopics implements Topics, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresTopics.class);
  private static final String CHANNEL = "weir";
  private static final int WAIT_MILLIS = 200;
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);
  private static final long START_SECONDS = 30;

  private final MetadataDatabase database;
  private final InProcessTopics listeners;
  private final CountDownLatch listening = new CountDownLatch(1);
  private final PeriodicTask receiver;

  /** The listening connection. Confined to the receiver's thread. */
  private @Nullable Connection session;

  PostgresTopics(MetadataDatabase database, InProcessTopics listeners) {
    this.database = database;
    this.listeners = listeners;
    this.receiver = PeriodicTask.paced("topics", RECONNECT_DELAY, this::receive).startNow();
  }

  @Override
  public void publish(String topic, String message) {
    InProcessTopics.requireWithinSizeLimit(topic, message);
    database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT pg_notify(?, ?)",
                row -> true,
                CHANNEL,
                topic + "\n" + message));
  }

  /** Subscribes, and waits until LISTEN is active so that later messages are delivered. */
  @Override
  public Subscription subscribe(String topic, Consumer<String> listener) {
    Subscription subscription = listeners.subscribe(topic, listener);
    try {
      if (!listening.await(START_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("timed out waiting for a LISTEN connection to the metadata DB");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return subscription;
  }

  private Duration receive() throws SQLException {
    try {
      if (session == null) {
        session = database.connect();
        JdbcStatements.update(session, "LISTEN " + CHANNEL);
        listening.countDown();
      }
      deliver(session.unwrap(PGConnection.class).getNotifications(WAIT_MILLIS));
      return Duration.ZERO;
    } catch (SQLException e) {
      disconnect();
      throw e;
    }
  }

  private void deliver(PGNotification[] notifications) {
    for (PGNotification notification :
        notifications == null ? new PGNotification[0] : notifications) {
      String text = notification.getParameter();
      int end = text.indexOf('\n');
      listeners.publish(text.substring(0, end), text.substring(end + 1));
    }
  }

  private void disconnect() {
    try (Connection open = session) {
      session = null;
      if (open != null) {
        // Stop listening, because the connection returns to the pool and will be reused.
        JdbcStatements.update(open, "UNLISTEN " + CHANNEL);
      }
    } catch (SQLException e) {
      LOG.debug("cannot close the LISTEN connection", e);
    }
  }

  @Override
  public void close() {
    receiver
        .stopThen(this::disconnect)
        .completeOnTimeout(null, 2L * WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .join();
  }
}
