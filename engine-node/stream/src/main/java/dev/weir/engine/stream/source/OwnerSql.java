package dev.weir.engine.stream.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.storage.ObjectStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs statements for a Stream with the current privileges of its owner. Thread-safe. */
public final class OwnerSql {
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(10);

  private final QueryGateway gateway;
  private final SessionOpener sessions;
  private final Supplier<Caller> owner;
  private final Origin origin;

  /**
   * The outcome of a successful statement.
   *
   * @param row the first row of its result
   */
  public record Result(String queryId, JsonNode row, List<String> warnings) {}

  /** Consumes the rows of a query. */
  @FunctionalInterface
  public interface RowReader<T> {
    T read(ResultSet rows) throws SQLException, InterruptedException;
  }

  /**
   * @param owner loads the owner, or throws if the owner may no longer run the Stream
   */
  public OwnerSql(
      QueryGateway gateway, SessionOpener sessions, Supplier<Caller> owner, String stream) {
    this.gateway = gateway;
    this.sessions = sessions;
    this.owner = owner;
    this.origin = new Origin(Origin.Kind.SYSTEM, "stream/" + stream, null);
  }

  /** Runs a statement that commits on its own. */
  public Result run(String sql) throws InterruptedException {
    return run(QueryRequest.of(owner.get(), sql, origin));
  }

  private Result run(QueryRequest request) throws InterruptedException {
    QueryHandle handle = gateway.submit(request);
    QueryStatus status;
    try {
      status = handle.await();
    } catch (InterruptedException stopped) {
      handle.cancel();
      throw stopped;
    }
    ErrorBody.Detail error = status.error();
    if (error != null) {
      throw new WeirException(ErrorCode.valueOf(error.code()), error.message(), error.hint());
    }
    JsonNode row = handle.readJsonRows(JsonMappers.STRICT, 1).path(0);
    return new Result(handle.id(), row, status.warnings());
  }

  /** Returns the files of a Bucket connection, if the owner may read them. */
  public ObjectStore openBucket(String connection) {
    return sessions.buckets().openForReading(owner.get(), connection);
  }

  /** Runs a small query in this process, so that it wakes no cluster and adds no history. */
  public <T> T read(String sql, RowReader<T> reader) throws InterruptedException {
    Instant now = Instant.now();
    QueryRequest request = QueryRequest.of(owner.get(), sql, origin);
    QueryContext context =
        new QueryContext(UUID.randomUUID().toString(), request, now, now.plus(READ_TIMEOUT));
    try (SqlSession session = sessions.open(context, sql)) {
      try (Statement statement = session.connection().createStatement();
          ResultSet rows = statement.executeQuery(session.sql())) {
        return reader.read(rows);
      } catch (SQLException failure) {
        throw session.failure(failure);
      }
    }
  }

  /**
   * Begins a transaction.
   *
   * @param cluster the ComputeCluster of its statements; null for the default cluster
   */
  public Transaction begin(@Nullable String cluster) throws InterruptedException {
    Caller caller = owner.get().withSession(UUID.randomUUID().toString());
    String id = run(QueryRequest.of(caller, "BEGIN", origin)).row().path(0).asText();
    return new Transaction(caller.withTransaction(id), cluster);
  }

  /** An open transaction, which is rolled back unless it was committed. Not thread-safe. */
  public final class Transaction implements AutoCloseable {
    private final Caller caller;
    private final @Nullable String cluster;
    private boolean ended;

    private Transaction(Caller caller, @Nullable String cluster) {
      this.caller = caller;
      this.cluster = cluster;
    }

    public Result run(String sql, @Nullable Object... parameters) throws InterruptedException {
      return OwnerSql.this.run(
          QueryRequest.of(caller, sql, origin)
              .withCluster(cluster)
              .withParameters(Arrays.asList(parameters)));
    }

    public void commit() throws InterruptedException {
      // The owner may have lost the privilege during a long load.
      Caller unused = owner.get();
      ended = true;
      run("COMMIT");
    }

    @Override
    public void close() {
      if (ended) {
        return;
      }
      try {
        // Not awaited, because the thread may be interrupted.
        QueryHandle unused = gateway.submit(QueryRequest.of(caller, "ROLLBACK", origin));
      } catch (WeirException expected) {
        // Meta rolls the transaction back after its idle timeout.
      }
    }
  }
}
