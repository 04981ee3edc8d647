package dev.weir.queue.database;

import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.Statements;
import dev.weir.queue.Listeners;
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
 * Messages through LISTEN and NOTIFY, over one connection that is kept. While it is lost, messages
 * are missed. Thread-safe.
 */
final class PostgresTopics implements Topics, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresTopics.class);
  private static final String CHANNEL = "weir";
  private static final int WAIT_MILLIS = 200;
  private static final long RECONNECT_MILLIS = 1_000;
  private static final long START_SECONDS = 30;

  private final MetadataDatabase database;
  private final Listeners listeners;
  private final CountDownLatch listening = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  PostgresTopics(MetadataDatabase database, Listeners listeners) {
    this.database = database;
    this.listeners = listeners;
    this.thread = Thread.ofPlatform().daemon().name("topics").start(this::listen);
  }

  @Override
  public void publish(String topic, String message) {
    Listeners.requireShort(topic, message);
    database.transact(
        connection ->
            Statements.list(
                connection,
                "SELECT pg_notify(?, ?)",
                row -> true,
                CHANNEL,
                topic + "\n" + message));
  }

  /** Returns when messages that are sent from now on arrive. */
  @Override
  public Subscription subscribe(String topic, Consumer<String> listener) {
    Subscription subscription = listeners.subscribe(topic, listener);
    try {
      if (!listening.await(START_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("the metadata DB gives no connection to listen on");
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
        // The pool gives the connection to others.
        statement.execute("UNLISTEN " + CHANNEL);
      } catch (SQLException | WeirException e) {
        if (!failing) {
          LOG.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("messages are missed until the metadata DB is back");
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
