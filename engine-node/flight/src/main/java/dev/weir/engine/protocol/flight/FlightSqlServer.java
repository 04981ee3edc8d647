package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.tracing.GrpcTracing;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.protocol.driver.SessionStatements;
import dev.weir.engine.stream.ingest.RowIngestion;
import io.grpc.ServerBuilder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.arrow.flight.FlightServer;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's Flight SQL server. Every call must carry a token. Results stream from DuckDB to the
 * client without being stored. Thread-safe.
 */
public final class FlightSqlServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FlightSqlServer.class);
  private static final long CLOSE_MILLIS = 5_000;

  private final FlightListeners server;
  private final ExecutorService calls;
  private final ExecutorService streams;
  private final IngestStager sent;
  private final FlightSessions sessions;
  private final @Nullable RowPuts rowPuts;
  private final BufferAllocator allocator;

  private FlightSqlServer(
      FlightListeners server,
      ExecutorService calls,
      ExecutorService streams,
      IngestStager sent,
      FlightSessions sessions,
      @Nullable RowPuts rowPuts,
      BufferAllocator allocator) {
    this.rowPuts = rowPuts;
    this.sessions = sessions;
    this.server = server;
    this.calls = calls;
    this.streams = streams;
    this.sent = sent;
    this.allocator = allocator;
  }

  /**
   * Starts the server.
   *
   * @param catalog serves the metadata calls
   * @param uploads stages ingested rows for the gateway's COPY to read
   * @param rows serves the streaming API; null to omit it
   * @param authenticator authenticates every call
   * @param parent the engine's allocator, so that its batches can be forwarded without copying
   * @param version the Weir version reported to clients
   * @throws WeirException PORT_IN_USE
   */
  public static FlightSqlServer start(
      FlightConfig config,
      EngineGateway gateway,
      RelationCatalog catalog,
      UploadDirectory uploads,
      @Nullable RowIngestion rows,
      Authenticator authenticator,
      BufferAllocator parent,
      String version)
      throws IOException {
    BufferAllocator allocator = parent.newChildAllocator("flight", 0, Long.MAX_VALUE);
    ExecutorService calls = threads("flight-call-");
    // The pool is unbounded, with one thread per stream; the number of streams is limited when they
    // start.
    ExecutorService streams = threads("flight-stream-");
    IngestStager sent = new IngestStager(uploads, allocator);
    FlightSessions sessions =
        new FlightSessions(
            new SessionStatements(gateway, Origin.of(Origin.Kind.FLIGHT_SQL)), calls);
    Consumer<ServerBuilder<?>> trackConnections =
        grpc ->
            ClientConnection.track(
                grpc.intercept(GrpcTracing.PUBLIC_SERVER), sessions::disconnected);
    StatementCalls statements =
        new StatementCalls(config, gateway, catalog, sent, sessions, allocator, streams);
    IssuedCookies cookies = new IssuedCookies();
    RowPuts rowPuts = rows == null ? null : new RowPuts(rows);
    SqlProducer producer =
        new SqlProducer(
            statements, new FlightMetadataCalls(catalog), sessions, version, allocator, rowPuts);
    Supplier<FlightServer.Builder> builders =
        () ->
            FlightServer.builder()
                .allocator(allocator)
                .producer(new TranslatingProducer(producer))
                .middleware(CallerMiddleware.KEY, new CallerMiddleware.Factory(authenticator))
                .middleware(SessionMiddleware.KEY, new SessionMiddleware.Factory(cookies))
                .maxInboundMessageSize(config.messageBytesMax())
                .executor(calls);
    try {
      FlightListeners server = FlightListeners.open(config, builders, trackConnections);
      return new FlightSqlServer(server, calls, streams, sent, sessions, rowPuts, allocator);
    } catch (IOException | RuntimeException failure) {
      calls.shutdownNow();
      streams.shutdownNow();
      allocator.close();
      throw failure;
    }
  }

  /** Returns the plaintext port, or the TLS port if there is no other. */
  public int port() {
    return server.port();
  }

  /** Returns the URL of each port, the plaintext port first. */
  public List<String> urls() {
    return server.urls();
  }

  /** Stops accepting calls but lets active streams finish. Clients reconnect to another server. */
  public void startDraining() {
    sessions.startDraining();
    if (rowPuts != null) {
      rowPuts.startDraining();
    }
    server.shutdown();
  }

  /** Aborts active streams and stops the server. */
  @Override
  public void close() {
    startDraining();
    streams.shutdownNow();
    try {
      server.awaitTermination(CLOSE_MILLIS);
      // A call that is already complete for the client may still be releasing its buffers.
      calls.shutdown();
      boolean ended = calls.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      ended &= streams.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      if (!ended) {
        LOG.warn("timed out waiting for active calls while stopping the Flight SQL server");
      }
      awaitBuffers();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    sent.close();
    allocator.close();
  }

  /**
   * Waits until all Arrow buffers are released. gRPC releases the buffers of unsent messages
   * asynchronously, after it has reported termination.
   */
  private void awaitBuffers() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
    while (allocator.getAllocatedMemory() > 0 && System.nanoTime() - end < 0) {
      Thread.sleep(1);
    }
  }

  private static ExecutorService threads(String name) {
    return Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name(name, 0).factory());
  }
}
