package dev.weir.engine.testing;

import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.model.ModelCatalog;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.EngineNode;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.TestingNoStreams;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import io.prometheus.client.CollectorRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A complete engine node over a {@link TestingIcebergWarehouse}. */
public final class TestingNode implements AutoCloseable {
  private final TestingIcebergWarehouse warehouse;
  private final TestingCommands commands = new TestingCommands();
  private final CollectorRegistry metrics = new CollectorRegistry();
  private final EngineNode node;
  private volatile ModelCatalog models = ModelCatalog.NONE;
  private @Nullable WriteServices data;
  private @Nullable UploadDirectory uploads;

  public TestingNode(Path root) throws IOException {
    this(root, config -> config);
  }

  public TestingNode(Path root, UnaryOperator<EngineConfig> change) throws IOException {
    this(
        root, new TestingIcebergWarehouse(root), change, (node, sessions, writes) -> node.commands);
  }

  /**
   * Creates the node.
   *
   * @param warehouse closed with the node
   */
  public TestingNode(
      Path root, TestingIcebergWarehouse warehouse, UnaryOperator<EngineConfig> change) {
    this(root, warehouse, change, (node, sessions, writes) -> node.commands);
  }

  /** Creates a node that executes real commands (DDL, DML and SHOW). */
  public static TestingNode withStatements(Path root) throws IOException {
    return withStatements(root, new TestingIcebergWarehouse(root), config -> config);
  }

  /**
   * Creates a node that executes real commands (DDL, DML and SHOW).
   *
   * @param warehouse closed with the node
   */
  public static TestingNode withStatements(
      Path root, TestingIcebergWarehouse warehouse, UnaryOperator<EngineConfig> change) {
    return new TestingNode(
        root,
        warehouse,
        change,
        (node, sessions, writes) -> node.statements(root, sessions, writes));
  }

  private CommandRunner statements(Path root, SessionOpener sessions, WriteScheduler scheduler) {
    CatalogProvider catalogs = caller -> warehouse.meta().catalog();
    MetaServiceCalls meta = new MetaServiceCalls(warehouse.meta().stub());
    try {
      uploads = UploadDirectory.open(root.resolve("uploads"), 1L << 30, 0);
      data =
          WriteServices.open(
              writes(root),
              warehouse.store(),
              catalogs,
              new TableAccess(meta),
              sessions,
              uploads,
              scheduler);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new CommandDispatcher(
        data,
        catalogs,
        meta,
        sessions,
        List::of,
        caller -> List.of(),
        new ConnectionStore(warehouse.store()),
        new ExternalDatabases(root.resolve("secrets")),
        TestingNoStreams.handlers());
  }

  /** Returns a write configuration that allows importing files from {@code root}. */
  private static WriteConfig writes(Path root) {
    WriteConfig plain = WriteConfig.defaults(root.resolve("engine"));
    return new WriteConfig(
        plain.stagingFolder(),
        List.of(root),
        plain.commitAttemptsMax(),
        plain.orphanAgeMillis(),
        plain.rejectsMax());
  }

  private interface Commands {
    CommandRunner create(TestingNode node, SessionOpener sessions, WriteScheduler writes);
  }

  private TestingNode(
      Path root,
      TestingIcebergWarehouse warehouse,
      UnaryOperator<EngineConfig> change,
      Commands runner) {
    this.warehouse = warehouse;
    node =
        EngineNode.start(
            change.apply(EngineConfig.defaults(root.resolve("engine"), 2, 512L << 20)),
            new EngineNode.Dependencies(
                warehouse.store(),
                warehouse.io(),
                warehouse.meta().stub(),
                (sessions, writes) -> runner.create(this, sessions, writes),
                finished -> {},
                metrics,
                null,
                (request, name) -> models.load(request, name),
                WorkMeter.NONE));
  }

  /** Sets the models that SQL can name. */
  public void useModels(ModelCatalog catalog) {
    models = catalog;
  }

  public TestingIcebergWarehouse warehouse() {
    return warehouse;
  }

  public EngineGateway gateway() {
    return node.gateway();
  }

  /** Returns the upload directory. Only available on a node that executes real commands. */
  public UploadDirectory uploads() {
    return Objects.requireNonNull(uploads);
  }

  public EngineNode node() {
    return node;
  }

  public TestingCommands commands() {
    return commands;
  }

  public CollectorRegistry metrics() {
    return metrics;
  }

  public QueryHandle run(String sql) {
    return run(TestingEngine.request(sql));
  }

  /** Runs a statement as an administrator. */
  public QueryHandle administer(String sql) {
    Caller admin = TestingCallers.admin("default", "admin", "Admin");
    return run(QueryRequest.of(admin, sql, TestingEngine.request(sql).origin()));
  }

  public QueryHandle run(QueryRequest request) {
    return gateway().run(request);
  }

  /** Returns a query's rows as JSON. */
  public static String json(QueryHandle handle) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      handle.writeJsonRows(0, 1_000, out);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    node.close();
    if (data != null) {
      data.close();
    }
    warehouse.close();
  }
}
