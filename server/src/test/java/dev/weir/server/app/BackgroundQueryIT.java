package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests background queries through the regular query API. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class BackgroundQueryIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
  }

  private HttpResponse<String> submit(String sql) {
    return admin.post(
        "/api/v1/queries",
        TestingApi.JSON.createObjectNode().put("sql", sql).put("async", true).toString());
  }

  @Test
  void shouldStoreTheResultOfAQuery() {
    // Given a result with more rows than fit in one stored result file
    HttpResponse<String> response = submit("SELECT number AS n, 'é' AS t FROM numbers(25000)");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    String id = TestingApi.json(response).path("id").asText();
    assertThat(id).startsWith("job-");

    // When
    JsonNode status = admin.await(id);

    // Then
    assertThat(status.path("state").asText()).as(status.toString()).isEqualTo("SUCCEEDED");
    assertThat(status.at("/columns/0/name").asText()).isEqualTo("n");
    JsonNode page =
        TestingApi.json(admin.get("/api/v1/queries/" + id + "/rows?offset=9998&limit=4"));
    assertThat(page.path("rowCount").asLong()).isEqualTo(25_000);
    assertThat(page.path("rows").toString())
        .isEqualTo("[[9998,\"é\"],[9999,\"é\"],[10000,\"é\"],[10001,\"é\"]]");
    assertThat(admin.get("/api/v1/queries/" + id + "/rows?offset=30000").body())
        .contains("\"rows\":[]");
    HttpResponse<byte[]> arrow =
        TestingApi.send(
            admin
                .request("/api/v1/queries/" + id + "/rows")
                .header("Accept", "application/vnd.apache.arrow.stream"),
            BodyHandlers.ofByteArray());
    assertThat(arrow.body()).hasSizeGreaterThan(25_000 * 8);

    // And other users cannot see the query
    TestingApi other = admin.asNewUser("stranger", meta);
    assertThat(other.get("/api/v1/queries/" + id).statusCode()).isEqualTo(404);
    assertThat(admin.get("/api/v1/jobs").body()).contains(id);
  }

  @Test
  void shouldChangeDataOnceAndRejectInvalidStatementsImmediately() {
    admin.succeed("CREATE TABLE later (id BIGINT, PRIMARY KEY (id))");
    String id = TestingApi.json(submit("INSERT INTO later VALUES (1), (2)")).path("id").asText();
    assertThat(admin.await(id).path("state").asText()).isEqualTo("SUCCEEDED");
    assertThat(admin.rows("SELECT count(*) FROM later").toString()).isEqualTo("[[2]]");

    assertThat(TestingApi.error(submit("SELEC 1")).path("code").asText()).isEqualTo("SYNTAX_ERROR");
  }

  @Test
  void shouldStopTheQueryOfAJobThatIsCancelled() throws InterruptedException {
    String id = TestingApi.json(submit(QueriesIT.ENDLESS)).path("id").asText();
    while (!admin.get("/api/v1/jobs/" + id).body().contains("RUNNING")) {
      Thread.sleep(50);
    }

    assertThat(admin.delete("/api/v1/queries/" + id).statusCode()).isEqualTo(202);

    assertThat(admin.await(id).path("state").asText()).isEqualTo("CANCELLED");
  }
}
