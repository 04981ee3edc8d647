package dev.weir.queue.database;

import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.InProcessTopics;
import dev.weir.queue.Topics;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
  private static final long RECONNECT_MILLIS = 1_000;
  private static final long START_SECONDS = 30;

  private final MetadataDatabase database;
  private final InProcessTopics listeners;
  private final CountDownLatch listening = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  PostgresTopics(MetadataDatabase database, InProcessTopics listeners) {
    this.database = database;
    this.listeners = listeners;
    this.thread = Thread.ofPlatform().daemon().name("topics").start(this::listen);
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

  private void listen() {
    boolean failing = false;
    while (closed.getCount() > 0) {
      try (Connection connection = database.connect();
          Statement statement = connection.createStatement()) {
        statement.execute("LISTEN " + CHANNEL);
        listening.countDown();
        failing = false;
        PGConnection postgres = connection.unwrap(PGConnection.class);
        while (closed.getCount() > 0) {
          deliver(postgres.getNotifications(WAIT_MILLIS));
        }
        // Stop listening, because the connection returns to the pool and will be reused.
        statement.execute("UNLISTEN " + CHANNEL);
      } catch (SQLException | WeirException e) {
        if (!failing) {
          LOG.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log(
                  "the LISTEN connection failed, so messages are lost until the metadata DB"
                      + " is available again");
        }
        failing = true;
        pause();
      }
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

  private void pause() {
    try {
      boolean ignored = closed.await(RECONNECT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join(2L * WAIT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
