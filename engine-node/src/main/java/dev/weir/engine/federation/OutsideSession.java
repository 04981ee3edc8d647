package dev.weir.engine.federation;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** An open connection to a database outside, for one thread, that any other may end. */
public final class OutsideSession implements AutoCloseable {
  /** Rows that come at once: enough to be fast, and little memory. */
  private static final int ROWS_AT_ONCE = 5_000;

  private @Nullable Connection connection;
  private @Nullable Cancel running;
  private boolean stopped;

  /** Ends work that another thread does with the connection. */
  @FunctionalInterface
  interface Cancel {
    void run() throws SQLException;
  }

  OutsideSession() {}

  /** Takes a connection that was opened for the session. */
  synchronized void use(Connection opened) throws SQLException {
    connection = opened;
    if (stopped) {
      throw new SQLException("stopped before it began");
    }
  }

  /** What the database says that it is. */
  public String version() throws SQLException {
    var about = connection().getMetaData();
    return about.getDatabaseProductName() + " " + about.getDatabaseProductVersion();
  }

  /** Runs a query whose rows come as they are read. It is closed with the session. */
  public ResultSet query(OutsideQuery query) throws SQLException {
    List<Object> parameters = query.parameters();
    PreparedStatement statement =
        connection()
            .prepareStatement(query.sql(), ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
    cancelBy(statement::cancel);
    statement.setFetchSize(ROWS_AT_ONCE);
    for (int i = 0; i < parameters.size(); i++) {
      statement.setObject(i + 1, parameters.get(i));
    }
    return statement.executeQuery();
  }

  /** What ends the work that begins now. */
  synchronized void cancelBy(Cancel cancel) {
    running = cancel;
  }

  synchronized Connection connection() throws SQLException {
    if (connection == null || stopped) {
      throw new SQLException("the connection is closed");
    }
    return connection;
  }

  /**
   * Cancels the running query and closes the connection, on one of {@code threads}: the caller does
   * not wait for the database.
   */
  void stop(Executor threads) {
    Connection open;
    Cancel cancel;
    synchronized (this) {
      stopped = true;
      open = connection;
      cancel = running;
    }
    if (open == null) {
      return;
    }
    threads.execute(
        () -> {
          try {
            if (cancel != null) {
              cancel.run();
            }
          } catch (SQLException ended) {
            // Closing ends it, too, when the database notices.
          }
          try {
            open.abort(Runnable::run);
          } catch (SQLException ended) {
            // It is closed already.
          }
        });
  }

  @Override
  public void close() throws SQLException {
    Connection open;
    synchronized (this) {
      open = connection;
      connection = null;
    }
    if (open != null) {
      open.close();
    }
  }
}
