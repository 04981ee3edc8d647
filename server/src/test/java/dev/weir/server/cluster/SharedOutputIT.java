package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.access.OutputGuard;
import dev.weir.config.ServerSettings;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.CellCompiler;
import dev.weir.content.report.ReportReaders;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.CacheConfig;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.testing.TestingWait;
import dev.weir.crds.report.ReportFormat;
import dev.weir.engine.ComputeNode;
import dev.weir.queue.Job;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobState;
import dev.weir.report.document.DocumentWriter;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.component.MetadataComponent;
import dev.weir.server.component.SharedCaches;
import dev.weir.web.WebNode;
import dev.weir.web.api.job.ExportRequest;
import dev.weir.web.background.ExportService;
import dev.weir.web.job.JobService;
import dev.weir.worker.WorkerNode;
import dev.weir.worker.report.ReportDeliveryConfig;
import dev.weir.worker.report.ReportRunner;
import io.prometheus.client.CollectorRegistry;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two web servers and a worker share thumbnails and exports through the object store. */
@Timeout(120)
class SharedOutputIT {
  private static final Lifecycle OPENED = new Lifecycle();
  private static TestingCluster cluster;
  private static MetadataComponent metadata;
  private static WebNode one;
  private static WebNode two;

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    cluster = OPENED.add(new TestingCluster(root));
    metadata =
        OPENED.add(
            new MetadataComponent(
                ServerSettings.of(Map.of(PodEnvironment.DATA, root.toString())),
                DatabaseConfig.onDisk(Files.createDirectory(root.resolve("db"))),
                new CollectorRegistry()));
    one = startWeb();
    two = startWeb();
    SharedCache cache = openCache();
    ReportRunner.Dependencies reports =
        new ReportRunner.Dependencies(
            ReportReaders.create(
                cluster.sql(), metadata.database(), new WarehouseSettingsCache(cluster.meta())),
            new DocumentWriter(cache),
            new ReportDeliveryConfig(null, null, root, List.of(), "http://127.0.0.1"));
    WorkerNode.Ports ports =
        new WorkerNode.Ports(
            metadata.database(),
            metadata.coordination(),
            cluster.sql(),
            cluster.meta(),
            cluster::store,
            cluster::catalog,
            reports,
            cache,
            new CellCompiler(
                SourceResolver.ofDatabase(
                    metadata.database(), new WarehouseSettingsCache(cluster.meta())::load)));
    OPENED.add(WorkerNode.start("worker", 4, ports, new CollectorRegistry()));
  }

  @AfterAll
  static void stop() {
    OPENED.close();
  }

  private static SharedCache openCache() {
    CacheConfig config = new CacheConfig(CacheConfig.Backend.OBJECT_STORE, 64 << 20, null);
    return OPENED.add(SharedCaches.open(config, cluster::store, new CollectorRegistry()));
  }

  private static WebNode startWeb() {
    return OPENED.add(
        WebNode.start(
            WebConfig.standard("http://127.0.0.1").withDedicatedWorkers(true),
            new WebNode.Ports(
                cluster.sql(),
                new OutputGuard(cluster.meta(), cluster.sql(), InstantSource.system()),
                new MetaAuthenticator(cluster.meta()),
                cluster.meta(),
                cluster::catalog,
                metadata.database(),
                metadata.coordination(),
                metadata.audit(),
                openCache())));
  }

  /** Creates a table and a dashboard of the same name, and a user who may read the table. */
  private static Caller create(String name) {
    cluster.run("CREATE TABLE " + name + " AS SELECT 'Oslo' AS city, 1 AS n");
    cluster.run("CREATE ROLE " + name);
    cluster.run("GRANT SELECT ON " + name + " TO ROLE " + name);
    cluster.run("CREATE USER " + name);
    cluster.run("GRANT ROLE " + name + " TO USER " + name);
    String dashboard =
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "%s"},
         "spec": {"warehouseRef": {"name": "local"}, "title": "Cities", "charts": [
           {"name": "bars", "type": "Bar", "sql": "SELECT city, n FROM %s ORDER BY n",
            "encoding": {"x": "city", "y": ["n"]}}]}}"""
            .formatted(name, name);
    one.content().dashboards().service().put(ADMIN, name, dashboard, OptionalLong.empty());
    return user(name);
  }

  private static Caller user(String name) {
    return new UserDirectory(cluster.meta()).findByName(ADMIN.tenant(), name).orElseThrow();
  }

  private static List<Job> jobs(String kind, String subject) {
    return metadata
        .coordination()
        .jobs()
        .list(new JobFilter(ADMIN.tenant(), null, null, 100))
        .stream()
        .filter(job -> job.kind().equals(kind) && job.subject().contains(subject))
        .toList();
  }

  private static Optional<byte[]> thumbnail(WebNode web, Caller caller, String slug) {
    return web.content().thumbnails().find(caller, slug);
  }

  private static void awaitThumbnailJob(String slug) {
    TestingWait.until(
        "the worker has tried to render " + slug,
        () -> jobs("thumbnail", slug).stream().anyMatch(job -> job.state() == JobState.SUCCEEDED));
  }

  @Test
  void shouldRenderThumbnailsOnTheWorkerWithoutWakingCompute() {
    // Given a suspended cluster, and cached results for one of two dashboards
    Caller reader;
    try (ComputeNode unused = cluster.compute("thumbnails")) {
      reader = create("visited");
      create("unvisited");
      var rows = one.content().dashboards().charts().read(reader, "visited", "bars", null);
    }
    TestingWait.until(
        "the cluster has no node",
        () ->
            cluster.sql().inspect(ADMIN).getFirst().clusters().stream()
                .allMatch(share -> share.nodes() == 0));

    // When
    assertThat(thumbnail(one, ADMIN, "unvisited")).isEmpty();
    assertThat(thumbnail(one, reader, "visited")).isEmpty();
    awaitThumbnailJob("unvisited");
    awaitThumbnailJob("of visited");

    // Then a server that requested nothing serves the image, and no query has waited or failed
    assertThat(thumbnail(two, reader, "visited").orElseThrow())
        .startsWith(0x89 - 256, 'P', 'N', 'G');
    assertThat(jobs("thumbnail", "of visited")).hasSize(1);
    assertThat(cluster.sql().history(ADMIN, 1_000))
        .filteredOn(
            query ->
                query.origin().kind() == Origin.Kind.DASHBOARD && query.sql().contains("visited"))
        .allMatch(query -> query.state() == QueryState.SUCCEEDED)
        .noneMatch(query -> query.sql().contains("unvisited"));
    assertThat(thumbnail(two, user("unvisited"), "visited")).isEmpty();

    // And permissions are checked on each request
    cluster.run("REVOKE SELECT ON visited FROM ROLE visited");
    assertThat(thumbnail(two, reader, "visited")).isEmpty();
    assertThat(thumbnail(two, ADMIN, "unvisited")).isEmpty();
  }

  private static String csv(WebNode web, Caller caller) {
    return new String(
        web.content()
            .dashboardFiles()
            .chart(caller, "files", "bars", ReportFormat.CSV, null)
            .bytes(),
        StandardCharsets.UTF_8);
  }

  @Test
  void shouldStartNoJobForTheSecondDownloadOfAChart() {
    try (ComputeNode unused = cluster.compute("files")) {
      Caller reader = create("files");
      String first = csv(one, reader);
      assertThat(first).contains("Oslo");

      assertThat(csv(two, ADMIN)).isEqualTo(first);
      assertThat(jobs("chart-file", "")).hasSize(1);

      cluster.run("INSERT INTO files VALUES ('Rome', 2)");
      assertThat(csv(two, reader)).contains("Rome");
      cluster.run("REVOKE SELECT ON files FROM ROLE files");
      assertThatThrownBy(() -> csv(two, reader)).isInstanceOf(WeirException.class);
      assertThat(jobs("chart-file", ""))
          .hasSize(2)
          .noneMatch(job -> job.state() == JobState.FAILED);
    }
  }

  /** Exports a query as CSV and returns the ID of the finished job. */
  private static String export(ExportService exports, Caller caller, String sql) {
    ExportRequest request =
        JsonMappers.LENIENT.convertValue(Map.of("sql", sql, "format", "CSV"), ExportRequest.class);
    String id = exports.submit(caller, request).id();
    TestingWait.until(
        "the export has succeeded",
        () -> metadata.coordination().jobs().find(id).orElseThrow().state() == JobState.SUCCEEDED);
    return id;
  }

  @Test
  void shouldReuseAnExportUntilItsResultMayDiffer() throws Exception {
    ExportService exports =
        new ExportService(
            cluster.sql(),
            new OutputGuard(cluster.meta(), cluster.sql(), InstantSource.system()),
            metadata.coordination()::jobs,
            cluster::store,
            openCache());
    try (ComputeNode unused = cluster.compute("exports")) {
      Caller reader = create("exported");
      String sql = "SELECT city FROM exported";
      String first = export(exports, reader, sql);

      assertThat(export(exports, reader, sql)).isEqualTo(first);

      assertThat(export(exports, ADMIN, sql)).as("another user").isNotEqualTo(first);
      cluster.run("INSERT INTO exported VALUES ('Rome', 2)");
      assertThat(export(exports, reader, sql)).as("after a commit").isNotEqualTo(first);
      String random = "SELECT random()";
      assertThat(export(exports, reader, random)).isNotEqualTo(export(exports, reader, random));
      cluster.run("REVOKE SELECT ON exported FROM ROLE exported");
      assertThatThrownBy(() -> export(exports, reader, sql)).isInstanceOf(WeirException.class);
      assertDownloadsAfterACommitToAPolicySource(exports, reader);
    }
  }

  private static void assertDownloadsAfterACommitToAPolicySource(
      ExportService exports, Caller reader) throws Exception {
    Role.Builder role =
        Role.newBuilder().setTenant("default").setName("exported").addMembers("exported");
    role.addGrants(
        TestingWarehouse.select("exported")
            .setObject("default.exported")
            .setRowFilter("n IN (SELECT min(n) FROM exported)"));
    var unused = cluster.meta().putRole(role.build());
    cluster.run("CREATE TABLE exported_totals AS SELECT 1::DECIMAL(38, 2) AS n");
    cluster.run("CREATE TABLE exported_ratios AS SELECT 1::DECIMAL(38, 18) AS n");
    cluster.run("GRANT SELECT ON exported_totals TO ROLE exported");
    cluster.run("GRANT SELECT ON exported_ratios TO ROLE exported");
    String id =
        export(
            exports,
            reader,
            "SELECT city FROM exported, (FROM exported_totals UNION FROM exported_ratios)");
    InstantSource nextDay = InstantSource.offset(InstantSource.system(), Duration.ofDays(1));
    JobService jobs =
        new JobService(
            metadata.coordination().jobs(),
            new OutputGuard(cluster.meta(), cluster.sql(), nextDay));

    cluster.run("INSERT INTO exported VALUES ('Bern', 3)");

    assertThat(jobs.read(reader, id).file().warnings())
        .singleElement()
        .asString()
        .contains("UNION");
    try (InputStream file = exports.open(reader, id).bytes()) {
      assertThat(file).asString(StandardCharsets.UTF_8).contains("Oslo").doesNotContain("Rome");
    }

    cluster.run("INSERT INTO exported VALUES ('Riga', -1)");

    assertThatThrownBy(() -> exports.open(reader, id)).hasMessageContaining("may no longer read");
    assertThat(jobs.read(reader, id).file().warnings()).isEmpty();
  }
}
