package dev.weir.engine.write;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.WarehouseCommand;
import dev.weir.engine.analyzer.command.WriteCommand;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Runs statements in the engine's sessions against a real object store. */
public final class TestingStatements implements AutoCloseable {
  public static final Caller ADMIN = TestingCallers.admin("default", "admin", "Admin");

  private final TestingEngine engine;
  private final boolean ownsEngine;
  private final Path imports;
  private final UploadDirectory uploads;
  private final WriteServices data;
  private final CommandDispatcher statements;

  public TestingStatements(Path root) throws IOException {
    this(root, config -> config);
  }

  /**
   * @param change adjusts the write configuration
   */
  public TestingStatements(Path root, UnaryOperator<WriteConfig> change) throws IOException {
    this(root, new TestingEngine(root), change);
  }

  /**
   * @param engine closed when this object is closed
   */
  public TestingStatements(Path root, TestingEngine engine, UnaryOperator<WriteConfig> change)
      throws IOException {
    this(root, engine, engine.warehouse().store(), true, change);
  }

  /** Returns a writer for the same tables that shares no locks with this one. */
  public TestingStatements otherProcess(ObjectStore store) throws IOException {
    return new TestingStatements(imports.getParent(), engine, store, false, config -> config);
  }

  private TestingStatements(
      Path root,
      TestingEngine engine,
      ObjectStore store,
      boolean ownsEngine,
      UnaryOperator<WriteConfig> change)
      throws IOException {
    this.engine = engine;
    this.ownsEngine = ownsEngine;
    imports = Files.createDirectories(root.resolve("imports"));
    uploads = UploadDirectory.open(root.resolve("uploads"), 1L << 30, 0);
    WriteConfig defaults = WriteConfig.defaults(root.resolve("engine"));
    WriteConfig config =
        new WriteConfig(
            defaults.stagingFolder(),
            List.of(imports),
            defaults.commitAttemptsMax(),
            0,
            defaults.rejectsMax());
    MetaServiceCalls meta = new MetaServiceCalls(engine.warehouse().meta().stub());
    CatalogProvider catalogs = caller -> engine.warehouse().meta().catalog();
    data =
        WriteServices.open(
            change.apply(config),
            store,
            catalogs,
            new TableAccess(meta),
            engine.sessions(),
            uploads,
            WriteScheduler.DIRECT);
    ClusterDirectory clusters =
        () -> List.of(new ClusterDirectory.Cluster("default", 1, "Running", 0, 0));
    statements =
        new CommandDispatcher(
            data,
            catalogs,
            meta,
            engine.sessions(),
            clusters,
            caller -> List.of(),
            new ConnectionStore(engine.warehouse().store()),
            new ExternalDatabases(root.resolve("secrets")),
            TestingNoStreams.handlers());
  }

  public WriteServices data() {
    return data;
  }

  public TestingEngine engine() {
    return engine;
  }

  public ChangeApplier applier() {
    return data.scheduled().applier(ADMIN);
  }

  public Path imports() {
    return imports;
  }

  public UploadDirectory uploads() {
    return uploads;
  }

  public Table table(String name) {
    return engine
        .warehouse()
        .meta()
        .catalog()
        .loadTable(TableIdentifier.parse(name.contains(".") ? name : "default." + name));
  }

  public CommandResult run(String sql, @Nullable Object... parameters) throws InterruptedException {
    return runAs(ADMIN, sql, parameters);
  }

  public CommandResult runAs(Caller caller, String sql, @Nullable Object... parameters)
      throws InterruptedException {
    WarehouseCommand command = parse(sql);
    return statements.run(command, context(caller, sql, parameters), (rows, bytes, percent) -> {});
  }

  /** Runs a statement with {@code namespace} as the default namespace. */
  public CommandResult runIn(String namespace, String sql) throws InterruptedException {
    QueryContext plain = context(ADMIN, sql);
    QueryRequest request =
        new QueryRequest(
            ADMIN, sql, List.of(), List.of(), namespace, plain.origin(), null, null, 0, 0, true);
    return statements.run(
        parse(sql),
        new QueryContext(plain.queryId(), request, plain.submitted(), plain.deadline()),
        (rows, bytes, percent) -> {});
  }

  /** Returns the parameter types that a prepared statement reports. */
  public List<String> parameterTypes(String sql) {
    return statements.parameterTypes(parse(sql), context(ADMIN, sql));
  }

  /** Runs a statement and returns its warnings. */
  public List<String> warningsOf(String sql) throws InterruptedException {
    List<String> warnings = new ArrayList<>();
    run(context(ADMIN, sql), warnings::add);
    return warnings;
  }

  /** Runs a write within the limits of a cluster. */
  public void runWithin(ClusterDefinition cluster, String sql) throws InterruptedException {
    data.executor()
        .execute(
            (WriteCommand) parse(sql),
            false,
            cluster,
            context(ADMIN, sql),
            (rows, bytes, percent) -> {});
  }

  /** Runs a statement that reports to {@code progress}. */
  public void run(String sql, CommandRunner.Progress progress) throws InterruptedException {
    statements.run(parse(sql), context(ADMIN, sql), progress);
  }

  /** Runs the statement of the context. */
  public void run(QueryContext context, Consumer<String> warnings) throws InterruptedException {
    statements.run(
        parse(context.request().sql()),
        context,
        new CommandRunner.Progress() {
          @Override
          public void report(long rows, long bytes, double percent) {}

          @Override
          public void warn(Warning warning) {
            warnings.accept(warning.message());
          }
        });
  }

  private WarehouseCommand parse(String sql) {
    return (WarehouseCommand) statements.parse(sql, _ -> {}).orElseThrow();
  }

  public static QueryContext context(Caller caller, String sql, @Nullable Object... parameters) {
    QueryRequest plain = QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CONSOLE));
    QueryRequest request =
        new QueryRequest(
            caller,
            sql,
            Arrays.asList(parameters),
            List.of(),
            null,
            plain.origin(),
            null,
            null,
            0,
            0,
            true);
    Instant now = Instant.now();
    return new QueryContext(UUID.randomUUID().toString(), request, now, now.plusSeconds(120));
  }

  /** Returns the rows of a query, each with its values joined by commas. */
  public List<String> rows(String sql) {
    return engine.rows(sql);
  }

  /** Returns the staging files, and the data files that no table references. */
  public List<String> leftovers() throws IOException {
    ObjectStore store = engine.warehouse().store();
    List<String> named =
        engine.warehouse().meta().catalog().listTables(Namespace.of("default")).stream()
            .map(name -> engine.warehouse().meta().catalog().loadTable(name))
            .flatMap(TestingStatements::files)
            .toList();
    return store.list("warehouse/", "", 1_000).stream()
        .map(object -> store.locationOf(object.key()))
        .filter(location -> !named.contains(location))
        .toList();
  }

  private static Stream<String> files(Table table) {
    List<String> names = new ArrayList<>();
    table
        .snapshots()
        .forEach(
            snapshot -> {
              snapshot.addedDataFiles(table.io()).forEach(file -> names.add(file.location()));
              snapshot.addedDeleteFiles(table.io()).forEach(file -> names.add(file.location()));
            });
    return names.stream();
  }

  @Override
  public void close() throws IOException {
    data.close();
    if (ownsEngine) {
      engine.close();
    }
  }
}
