package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.SECRET;
import static dev.weir.server.app.TestingAccess.cell;
import static dev.weir.server.app.TestingAccess.ok;
import static dev.weir.server.app.TestingAccess.report;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.access.OutputGuard;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.queue.Coordination;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a user who loses access to a table can no longer read its data from stored outputs or
 * from jobs that run later. Every kind of output is combined with every way of losing access.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class StoredOutputIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject Coordination coordination;

  private TestingAccess setUp(String name) {
    return new TestingAccess(
        name, new TestingApi(base, node.adminToken()), meta, coordination.jobs());
  }

  private static final String ROWS = "SELECT person FROM #";
  private static final String ERROR = "SELECT CAST(person AS INT) FROM #";

  enum Loss {
    PRIVILEGE("REVOKE SELECT ON # FROM ROLE #"),
    MEMBERSHIP("REVOKE ROLE # FROM USER #"),
    ROLE("DROP ROLE #", "CREATE ROLE #", "GRANT ROLE # TO USER #"),
    USER("DROP USER #", "CREATE USER #"),
    TABLE(
        "DROP TABLE #",
        "CREATE TABLE # PRIMARY KEY (id) AS SELECT 1 AS id, 'new' AS person, 1 AS pay",
        "GRANT SELECT ON # TO ROLE #"),
    /**
     * Drops the user and creates another with the same name. The new user may read the table, but
     * must not inherit the old user's stored outputs.
     */
    IDENTITY("DROP USER #", "CREATE USER #", "GRANT ROLE # TO USER #");

    private final List<String> statements;

    Loss(String... statements) {
      this.statements = List.of(statements);
    }
  }

  /**
   * A kind of stored output.
   *
   * @param shared whether every user who may read the table may see the output
   * @param reveals tests whether a user can obtain the secret from the output
   */
  private record Output(String kind, boolean shared, Predicate<TestingApi> reveals) {
    static Output at(String kind, boolean shared, String path) {
      return new Output(
          kind,
          shared,
          api -> {
            String body = api.get(path).body();
            assertThat(body).as(kind).doesNotContainIgnoringCase("\\u001f");
            return body.contains(SECRET);
          });
    }
  }

  @ParameterizedTest
  @EnumSource(Loss.class)
  void shouldShowOutputOnlyToAUserWhoCouldProduceItNow(Loss loss) {
    TestingAccess access = setUp("lost" + loss.name().toLowerCase(Locale.ROOT));
    List<Output> outputs =
        Stream.of(queries(access), notebooks(access), reports(access), dashboards(access))
            .flatMap(List::stream)
            .toList();
    for (Output output : outputs) {
      TestingAccess.await(output.kind(), () -> output.reveals().test(access.user));
    }

    loss.statements.forEach(access::sql);

    TestingApi user = access.signIn();
    assertThat(outputs.stream().filter(output -> output.reveals().test(user)).map(Output::kind))
        .containsExactlyElementsOf(
            outputs.stream()
                .filter(output -> loss == Loss.IDENTITY && output.shared())
                .map(Output::kind)
                .toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE # DROP COLUMN person; ALTER TABLE # ADD COLUMN person VARCHAR",
        "CREATE OR REPLACE TABLE # AS SELECT id, pay FROM #",
        "CREATE OR REPLACE VIEW #_v AS SELECT 1 AS id"
      })
  void shouldHideOutputOnceASourceLosesAColumn(String removal) {
    TestingAccess access = setUp("narrowed" + removal.length());
    access.sql("CREATE VIEW #_v AS " + ROWS, "GRANT SELECT ON #_v TO ROLE #");
    String notebook = access.put(access.admin, "Notebook", "#", cell("FROM #_v"));
    access.runNotebook("#");
    List<String> paths =
        List.of(
            notebook + "/run",
            "/api/v1/queries/"
                + access.user.succeed(access.named("FROM #_v")).path("id").asText()
                + "/rows",
            "/api/v1/exports/"
                + job(access, "exports", "FROM #_v", "\"format\": \"CSV\"")
                + "/file");

    access.sql(
        "ALTER TABLE # ADD COLUMN note VARCHAR",
        "ALTER TABLE # DROP COLUMN note",
        "CREATE OR REPLACE TABLE # AS SELECT pay, person, id, 1 AS added FROM #",
        "CREATE OR REPLACE VIEW #_v AS SELECT id, person FROM #");
    assertThat(paths).allMatch(path -> access.user.get(path).body().contains(SECRET));

    access.sql(removal.split("; ", -1));
    assertThat(paths).noneMatch(path -> access.user.get(path).body().contains(SECRET));
  }

  @Test
  void shouldHideTheWarningsOfAnExportWithItsFile() {
    TestingAccess access = setUp("exportwarnings");
    String sql = "SELECT pg_op_multiply(0.1234567891, 0.1234567891), person FROM #";
    List<String> paths =
        List.of(
            "/api/v1/jobs/" + job(access, "exports", sql, "\"format\": \"CSV\""), "/api/v1/jobs");
    assertThat(paths).allMatch(path -> access.user.get(path).body().contains("was rounded"));

    access.sql("REVOKE SELECT ON # FROM ROLE #");

    assertThat(paths).noneMatch(path -> access.user.get(path).body().contains("was rounded"));
  }

  @Test
  void shouldHideOutputThatRecordsNoVersionOnceItsTableLosesAColumn() throws IOException {
    TestingAccess access = setUp("unversioned");
    Relation table =
        meta.resolve(
                ResolveRequest.newBuilder()
                    .setTenant("default")
                    .setPrincipal(access.name)
                    .addNames(TableName.newBuilder().addNamespace("default").setName(access.name))
                    .build())
            .getRelations(0);
    String stored =
        """
        {"sources": [{"namespace": ["default"], "name": "unversioned", "uuid": "%s", "restriction": ""}]}"""
            .formatted(table.getUuid());
    OutputAccess output = TestingApi.JSON.readValue(stored, OutputAccess.class);
    List<String> tables = List.of("default.unversioned");
    Caller user = new UserDirectory(meta).findByName("default", access.name).orElseThrow();
    OutputGuard guard = new OutputGuard(meta);

    access.sql("ALTER TABLE # ADD COLUMN note VARCHAR");
    assertThat(guard.forViewer(user).allows(output)).isTrue();
    assertThat(guard.forViewer(user).allowsTables(tables)).isTrue();

    access.sql("ALTER TABLE # DROP COLUMN pay");
    assertThat(guard.forViewer(user).allows(output)).isFalse();
    assertThat(guard.forViewer(user).allowsTables(tables)).isFalse();
  }

  private static List<Output> queries(TestingAccess access) {
    String rows = access.user.succeed(access.named(ROWS)).path("id").asText();
    String failed = access.user.await(access.user.submit(access.named(ERROR))).path("id").asText();
    String background = job(access, "queries", ROWS, "\"async\": true");
    String failedJob = job(access, "queries", ERROR, "\"async\": true");
    String export = job(access, "exports", ROWS, "\"format\": \"CSV\"");
    String failedExport = job(access, "exports", ERROR, "\"format\": \"CSV\"");
    return List.of(
        Output.at("result", false, "/api/v1/queries/" + rows + "/rows"),
        Output.at("error", false, "/api/v1/queries/" + failed),
        Output.at("error as rows", false, "/api/v1/queries/" + failed + "/rows"),
        Output.at("error as event", false, "/api/v1/queries/" + failed + "/events"),
        Output.at("history", false, "/api/v1/queries"),
        Output.at("background result", false, "/api/v1/queries/" + background + "/rows"),
        Output.at("background error", false, "/api/v1/queries/" + failedJob),
        Output.at("export", false, "/api/v1/exports/" + export + "/file"),
        Output.at("job error", false, "/api/v1/jobs/" + failedExport),
        Output.at("job list", false, "/api/v1/jobs"));
  }

  private static String job(TestingAccess access, String endpoint, String sql, String option) {
    String id =
        ok(access.user.post(
                "/api/v1/" + endpoint, access.named("{\"sql\": \"" + sql + "\", " + option + "}")))
            .path("id")
            .asText();
    access.awaitJob(id);
    return id;
  }

  private static List<Output> notebooks(TestingAccess access) {
    String scheduled = access.put(access.admin, "Notebook", "#-rows", cell(ROWS));
    String failing = access.put(access.admin, "Notebook", "#-error", cell(ERROR));
    String manual = access.put(access.admin, "Notebook", "#-manual", cell(ROWS));
    access.put(access.user, "Notebook", "#-own", cell(ERROR));
    access.runNotebook("#-rows");
    access.runNotebook("#-error");
    ok(
        access.admin.post(
            manual + "/cells/c/run", access.resource("Notebook", "#-manual", cell(ROWS))));
    return List.of(
        Output.at("notebook run", true, scheduled + "/run"),
        Output.at("notebook run's error", true, failing + "/results"),
        Output.at("notebook failure", true, failing + "/run"),
        Output.at("cell result", true, manual + "/results"),
        new Output(
            "notebook schedule",
            false,
            api -> access.runNotebook("#-own").toString().contains(SECRET)));
  }

  private static List<Output> reports(TestingAccess access) {
    String bucket = "\"bucket\": {\"prefix\": \"reports/#\"}";
    String path =
        access.put(access.user, "Report", "#-error", report("\"sql\": \"" + ERROR + "\"", bucket));
    String job = access.runReport(path).path("id").asText();
    return List.of(
        Output.at("report runs", false, path),
        Output.at("report list", false, "/api/v1/reports"),
        Output.at("report job", false, "/api/v1/jobs/" + job),
        new Output(
            "report schedule", false, api -> access.runReport(path).toString().contains(SECRET)));
  }

  private static List<Output> dashboards(TestingAccess access) {
    String chart = "\"charts\": [{\"name\": \"c\", \"type\": \"Table\", \"sql\": \"%s\"}]";
    String path = access.put(access.user, "Dashboard", "#-rows", chart.formatted(ROWS));
    String failing = access.put(access.user, "Dashboard", "#-error", chart.formatted(ERROR));
    access.user.post(failing + "/charts/c/data", "{}");
    TestingApi guest = access.guest(access.user, path);
    return List.of(
        new Output(
            "guest token",
            false,
            api -> guest.post(path + "/charts/c/data", "{}").body().contains(SECRET)),
        Output.at("chart error", false, "/api/v1/dashboards"),
        new Output("thumbnail", true, api -> api.get(path + "/thumbnail").statusCode() == 200));
  }
}
