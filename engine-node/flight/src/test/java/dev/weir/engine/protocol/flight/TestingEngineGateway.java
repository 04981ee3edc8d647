package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.gateway.LocalQuery;
import dev.weir.engine.result.ArrowDrain;
import dev.weir.engine.result.BatchSink;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowReader;
import org.apache.arrow.vector.types.pojo.Schema;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBResultSet;
import org.jspecify.annotations.Nullable;

/**
 * A gateway backed by plain DuckDB, without catalog tables, policies, admission or caching, for
 * testing the Flight SQL server in isolation.
 */
final class TestingEngineGateway implements EngineGateway, AutoCloseable {
  private static final int BATCH_ROWS = 65_536;

  private final BufferAllocator allocator;
  private final DuckDBConnection root;
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger runs = new AtomicInteger();
  private final AtomicInteger descriptions = new AtomicInteger();
  private volatile long timeoutMillis;

  TestingEngineGateway(BufferAllocator allocator) throws SQLException {
    this.allocator = allocator;
    Properties settings = new Properties();
    settings.setProperty("jdbc_stream_results", "true");
    this.root = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:", settings);
    try (Statement statement = root.createStatement()) {
      statement.execute("SET TimeZone = 'UTC'");
    }
  }

  /** Returns the number of running statements. */
  int running() {
    return running.get();
  }

  /** Returns the number of statements run so far. */
  int runs() {
    return runs.get();
  }

  /** Returns the number of statements described so far. */
  int descriptions() {
    return descriptions.get();
  }

  /** Returns the timeout of the last statement. */
  long timeoutMillis() {
    return timeoutMillis;
  }

  @Override
  public void streamLocal(
      QueryRequest request, LocalQuery local, BatchSink sink, Consumer<QueryHandle> started) {
    throw new UnsupportedOperationException("Flight SQL has no local queries");
  }

  @Override
  public QueryStatus stream(QueryRequest request, BatchSink sink, Consumer<QueryHandle> started) {
    running.incrementAndGet();
    runs.incrementAndGet();
    timeoutMillis = request.timeoutMillis();
    try (DuckDBConnection connection = connect(request);
        PreparedStatement statement = connection.prepareStatement(request.sql())) {
      Handle handle = new Handle(statement);
      started.accept(handle);
      for (int i = 0; i < request.parameters().size(); i++) {
        statement.setObject(i + 1, request.parameters().get(i));
      }
      try {
        if (descriptor(request).result().returnsRows()) {
          query(statement, sink);
        } else {
          update(statement, sink);
        }
      } finally {
        handle.ended.set(true);
      }
      return status(QueryState.SUCCEEDED);
    } catch (SQLException | IOException failure) {
      throw translate(failure);
    } finally {
      running.decrementAndGet();
    }
  }

  @Override
  public Descriptor descriptor(QueryRequest request) {
    return CommandParser.parse(request.sql()).map(Command::descriptor).orElse(Descriptor.QUERY);
  }

  @Override
  public void recordRefusal(QueryRequest request, WeirException reason) {}

  @Override
  public boolean usesTrino(QueryRequest request) {
    return false;
  }

  @Override
  public boolean supportsBatch(QueryRequest request) {
    return false;
  }

  @Override
  public StatementDescription describe(QueryRequest request) {
    descriptions.incrementAndGet();
    try (DuckDBConnection connection = connect(request);
        PreparedStatement statement = connection.prepareStatement(request.sql())) {
      List<String> types = new ArrayList<>();
      ParameterMetaData parameters = statement.getParameterMetaData();
      for (int i = 1; i <= parameters.getParameterCount(); i++) {
        types.add(parameters.getParameterTypeName(i));
      }
      return new StatementDescription(
          kindOf(request),
          columns(statement.getMetaData()),
          types,
          List.of(),
          null,
          descriptor(request).effect());
    } catch (SQLException failure) {
      throw translate(failure);
    }
  }

  @Override
  public QueryHandle submit(QueryRequest request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public QueryHandle run(QueryRequest request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() throws SQLException {
    root.close();
  }

  private void query(PreparedStatement statement, BatchSink sink) throws SQLException, IOException {
    try (DuckDBResultSet rows = (DuckDBResultSet) statement.executeQuery();
        ArrowReader reader = (ArrowReader) rows.arrowExportStream(allocator, BATCH_ROWS)) {
      List<String> types = columns(rows.getMetaData()).stream().map(ResultColumn::type).toList();
      ArrowDrain.drain(reader, types, allocator, sink);
    }
  }

  private void update(PreparedStatement statement, BatchSink sink)
      throws SQLException, IOException {
    // DuckDB returns -1 for DDL, which a JDBC client would take to mean that there is a result set.
    long changed = Math.max(0, statement.executeUpdate());
    Schema schema = ArrowTypeMapping.schemaOf(List.of(new ResultColumn("count", "BIGINT", false)));
    try (VectorSchemaRoot root = VectorSchemaRoot.create(schema, allocator)) {
      ((BigIntVector) root.getVector(0)).setSafe(0, changed);
      root.setRowCount(1);
      sink.start(schema);
      sink.batch(root);
    }
  }

  private static String kindOf(QueryRequest request) {
    return request.sql().strip().split("\\s", 2)[0].toUpperCase(Locale.ROOT);
  }

  private DuckDBConnection connect(QueryRequest request) throws SQLException {
    DuckDBConnection connection = (DuckDBConnection) root.duplicate();
    if (request.defaultNamespace() != null) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("USE \"" + request.defaultNamespace() + "\"");
      }
    }
    return connection;
  }

  private static List<ResultColumn> columns(@Nullable ResultSetMetaData metadata)
      throws SQLException {
    List<ResultColumn> columns = new ArrayList<>();
    for (int i = 1; metadata != null && i <= metadata.getColumnCount(); i++) {
      columns.add(new ResultColumn(metadata.getColumnName(i), metadata.getColumnTypeName(i), true));
    }
    return columns;
  }

  private static WeirException translate(Exception failure) {
    String message = String.valueOf(failure.getMessage());
    if (message.contains("INTERRUPT")) {
      return new WeirException(ErrorCode.CANCELLED, "The query was cancelled.");
    }
    return new WeirException(
        ErrorCode.SYNTAX_ERROR,
        message,
        "Fix the statement.",
        new SourcePosition(1, 8, 3),
        failure);
  }

  private static QueryStatus status(QueryState state) {
    QueryStats none = QueryStats.ofProgress(0, -1);
    return new QueryStatus(
        "q",
        "",
        "",
        dev.weir.contracts.query.Origin.of(dev.weir.contracts.query.Origin.Kind.FLIGHT_SQL),
        state,
        null,
        List.of(),
        none,
        null,
        0,
        List.of(),
        null);
  }

  private static final class Handle implements QueryHandle {
    private final PreparedStatement statement;
    private final AtomicBoolean ended = new AtomicBoolean();

    private Handle(PreparedStatement statement) {
      this.statement = statement;
    }

    @Override
    public String id() {
      return "q";
    }

    @Override
    public QueryStatus status() {
      return TestingEngineGateway.status(QueryState.RUNNING);
    }

    @Override
    public QueryStatus await() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Subscription follow(Consumer<QueryStatus> listener) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void cancel() {
      // An interrupt before the statement has started is lost, so repeat it.
      Thread.startVirtualThread(
          () -> {
            while (!ended.get()) {
              try {
                statement.cancel();
              } catch (SQLException closed) {
                return;
              }
              Thread.yield();
            }
          });
    }

    @Override
    public void writeJsonRows(long offset, int rowsMax, OutputStream out) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void writeArrow(OutputStream out) {
      throw new UnsupportedOperationException();
    }
  }
}
