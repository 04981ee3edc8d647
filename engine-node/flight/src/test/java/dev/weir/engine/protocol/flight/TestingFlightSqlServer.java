package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.load.upload.UploadDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;

/** A Flight SQL server on a free port, with tokens for two principals. */
final class TestingFlightSqlServer implements AutoCloseable {
  static final String ADA = "token-of-ada";
  static final String BOB = "token-of-bob";

  private static final Authenticator TOKENS =
      token ->
          switch (token) {
            case ADA -> TestingCallers.admin("default", "ada", "Ada");
            case BOB -> TestingCallers.user("default", "bob", "Bob");
            default ->
                throw new WeirException(ErrorCode.UNAUTHENTICATED, "The token is unknown.", "No.");
          };

  private final BufferAllocator allocator = new RootAllocator();
  private final TestingEngineGateway gateway;
  private final Path folder;
  private final FlightSqlServer server;

  TestingFlightSqlServer() throws Exception {
    this(FlightConfig.defaults(0));
  }

  TestingFlightSqlServer(FlightConfig config) throws Exception {
    gateway = new TestingEngineGateway(allocator);
    folder = Files.createTempDirectory("testing-flight");
    server =
        FlightSqlServer.start(
            config,
            gateway,
            new TestingRelationCatalog(),
            UploadDirectory.open(folder, 1 << 20, 0),
            null,
            TOKENS,
            allocator,
            "0-test");
  }

  TestingEngineGateway gateway() {
    return gateway;
  }

  BufferAllocator allocator() {
    return allocator;
  }

  List<String> urls() {
    return server.urls();
  }

  int port() {
    return server.port();
  }

  Connection connect() throws SQLException {
    return connect("token=" + ADA);
  }

  Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:arrow-flight-sql://127.0.0.1:"
            + port()
            + "/?useEncryption=false&autocommit=true&"
            + properties);
  }

  @Override
  public void close() throws Exception {
    server.close();
    gateway.close();
    Files.delete(folder);
    // Fails if a buffer has leaked.
    allocator.close();
  }
}
