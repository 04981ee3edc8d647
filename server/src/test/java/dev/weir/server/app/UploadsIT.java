package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.load.upload.UploadDirectory;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that files are uploaded into tables atomically. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class UploadsIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
  }

  @Test
  void shouldLoadFileAsSeparateQuery() {
    // Given
    admin.succeed("CREATE TABLE fruit (id BIGINT, name VARCHAR, PRIMARY KEY (id))");

    // When
    JsonNode status =
        upload(admin, "default.fruit?format=csv&name=fruit.csv", "id,name\n1,apple\n2,pear\n");

    // Then
    assertThat(status.path("state").asText()).as(status.toString()).isEqualTo("SUCCEEDED");
    assertThat(status.path("statementKind").asText()).isEqualTo("COPY");
    assertThat(admin.rows("SELECT * FROM fruit ORDER BY id"))
        .isEqualTo(TestingApi.json("[[1,\"apple\"],[2,\"pear\"]]"));
    TestingUploads.awaitNone(node);
  }

  @Test
  void shouldLoadNothingFromInvalidFile() {
    // Given
    admin.succeed("CREATE TABLE ragged (id BIGINT, name VARCHAR, PRIMARY KEY (id))");

    // When
    JsonNode ragged =
        upload(admin, "default.ragged?format=csv&name=r.csv", "id,name\n1,a\n2,b,c\n3\n");
    JsonNode twice = upload(admin, "default.ragged?format=csv&name=t.csv", "id,name\n1,a\n1,b\n");
    JsonNode notParquet = upload(admin, "default.ragged?format=parquet&name=p.parquet", "no");

    // Then
    assertThat(ragged.at("/error/code").asText()).isEqualTo("BAD_INPUT_FILE");
    assertThat(ragged.at("/error/message").asText()).contains("3");
    assertThat(twice.at("/error/code").asText()).isEqualTo("PRIMARY_KEY_DUPLICATE");
    assertThat(notParquet.at("/error/code").asText()).isEqualTo("BAD_INPUT_FILE");
    assertThat(admin.rows("SELECT count(*) FROM ragged")).isEqualTo(TestingApi.json("[[0]]"));
    TestingUploads.awaitNone(node);
  }

  @Test
  void shouldPassOptionsAndRejectUnknownOnes() {
    // Given
    admin.succeed("CREATE TABLE options (id BIGINT, name VARCHAR, PRIMARY KEY (id))");

    // When
    JsonNode semicolons =
        upload(admin, "default.options?format=csv&delimiter=%3B&header=false", "1;apple\n2;pear\n");
    JsonNode unknown = upload(admin, "default.options?format=csv&colour=red", "id,name\n3,plum\n");

    // Then
    assertThat(semicolons.path("state").asText()).as(semicolons.toString()).isEqualTo("SUCCEEDED");
    assertThat(unknown.path("state").asText()).isEqualTo("FAILED");
    assertThat(unknown.at("/error/message").asText()).containsIgnoringCase("colour");
    HttpResponse<String> noName = send(admin, "fruit?format=csv", "1");
    assertThat(noName.statusCode()).isEqualTo(400);
    assertThat(TestingApi.error(noName).path("hint").asText()).contains("namespace.table");
    TestingUploads.awaitNone(node);
  }

  @Test
  void shouldPreviewFile() {
    // Given
    admin.succeed("CREATE TABLE pears (id BIGINT, price DECIMAL(9, 2), PRIMARY KEY (id))");

    // When
    JsonNode cut =
        TestingApi.json(
            send(admin, "preview?name=p.csv&partial=true", "pears\nid;price\n1;2,50\n2;3,2"));
    JsonNode odd =
        TestingApi.json(
            send(admin, "preview?name=p.csv&table=default.pears", "price,ID\n2.5,1\nx,2\n"));

    // Then
    assertThat(cut.path("columns"))
        .isEqualTo(
            TestingApi.json(
                "[{\"name\":\"id\",\"type\":\"BIGINT\",\"tableColumn\":null},"
                    + "{\"name\":\"price\",\"type\":\"DOUBLE\",\"tableColumn\":null}]"));
    assertThat(cut.path("rows")).isEqualTo(TestingApi.json("[[\"1\",\"2.50\"]]"));
    assertThat(cut.at("/options/delimiter").asText()).isEqualTo(";");
    assertThat(cut.at("/options/skip").asText()).isEqualTo("1");
    assertThat(odd.at("/columns/1/tableColumn").asText()).isEqualTo("id");
    assertThat(odd.at("/notes/0/message").asText()).startsWith("line 3, column price: 'x'");
    assertThat(odd.at("/notes/0/option").asText()).isEqualTo("onError");
    assertThat(send(admin, "preview?name=p.csv", "").statusCode()).isEqualTo(400);
    assertThat(admin.rows("SELECT count(*) FROM pears")).isEqualTo(TestingApi.json("[[0]]"));
    TestingUploads.awaitNone(node);
  }

  @Test
  void shouldRequireInsertPrivilege() {
    // Given
    admin.succeed("CREATE TABLE guarded (id BIGINT, PRIMARY KEY (id))");
    TestingApi erin = admin.asNewUser("erin", meta);

    // Then
    assertThat(upload(erin, "default.guarded?format=csv", "id\n1\n").at("/error/code").asText())
        .isEqualTo("TABLE_NOT_FOUND");
    admin.succeed("GRANT SELECT ON guarded TO ROLE erin");
    JsonNode refused = upload(erin, "default.guarded?format=csv", "id\n1\n");
    assertThat(refused.at("/error/code").asText()).isEqualTo("PERMISSION_DENIED");
    assertThat(refused.at("/error/hint").asText()).contains("GRANT INSERT ON default.guarded");
    admin.succeed("GRANT INSERT ON guarded TO ROLE erin");
    assertThat(upload(erin, "default.guarded?format=csv", "id\n1\n").path("state").asText())
        .isEqualTo("SUCCEEDED");
    TestingUploads.awaitNone(node);
  }

  @Test
  void shouldOfferOnlyTheTargetsThatAUserMayLoad() {
    admin.succeed("CREATE NAMESPACE inbox");
    admin.succeed("CREATE TABLE inbox.parcels (id BIGINT)");
    TestingApi loader = admin.asNewUser("parcel_loader", meta);

    admin.succeed("GRANT SELECT ON inbox.parcels TO ROLE parcel_loader");
    assertThat(targets(loader)).doesNotContain("inbox");

    admin.succeed("GRANT INSERT ON inbox.parcels TO ROLE parcel_loader");
    assertThat(targets(loader)).contains("\"inbox.parcels\"").doesNotContain("\"inbox\"");

    admin.succeed("GRANT CREATE ON NAMESPACE inbox TO ROLE parcel_loader");
    assertThat(targets(loader)).contains("\"inbox\"");
  }

  @Test
  void shouldRejectOversizedFileBeforeReceivingIt() throws Exception {
    String head =
        "POST /api/v1/uploads/default.huge?format=csv HTTP/1.1\r\n"
            + "Host: x\r\n"
            + "Content-Type: text/csv\r\n"
            + "Authorization: Bearer "
            + node.adminToken()
            + "\r\nContent-Length: "
            + (UploadDirectory.BYTES_MAX + 1)
            + "\r\n\r\nid\n";
    try (Socket socket = new Socket(base.getHost(), base.getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
      BufferedReader response =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      assertThat(response.readLine()).startsWith("HTTP/1.1 400");
      StringBuilder rest = new StringBuilder();
      // The connection stays open, so read until the two closing braces that end the JSON error
      // body.
      while (!rest.toString().endsWith("}}")) {
        rest.append((char) response.read());
      }
      assertThat(rest).contains("BAD_INPUT_FILE", "Split it");
    }
    TestingUploads.awaitNone(node);
  }

  @Test
  void shouldLoadAFileWithinATransaction() {
    admin.succeed("CREATE TABLE staged_upload (id BIGINT)");
    ObjectNode request = TestingApi.JSON.createObjectNode().put("session", "staged-upload");
    String transaction = run(request.put("sql", "BEGIN")).at("/0/0").asText();
    request.put("transaction", transaction);

    String target = "default.staged_upload?format=csv&session=staged-upload&transaction=";
    upload(admin, target + transaction, "id\n7\n");

    assertThat(admin.rows("FROM staged_upload")).isEmpty();
    assertThat(run(request.put("sql", "FROM staged_upload"))).hasToString("[[7]]");
    run(request.put("sql", "COMMIT"));
    assertThat(admin.rows("FROM staged_upload")).hasToString("[[7]]");
  }

  private JsonNode run(ObjectNode request) {
    String id =
        TestingApi.json(admin.post("/api/v1/queries", request.toString())).path("id").asText();
    admin.await(id);
    return TestingAccess.ok(admin.get("/api/v1/queries/" + id + "/rows")).path("rows");
  }

  private static String targets(TestingApi user) {
    return TestingAccess.ok(user.get("/api/v1/upload-targets")).toString();
  }

  private static HttpResponse<String> send(TestingApi user, String target, String file) {
    return TestingApi.send(
        user.request("/api/v1/uploads/" + target)
            .header("Content-Type", "application/octet-stream")
            .POST(BodyPublishers.ofString(file)));
  }

  private static JsonNode upload(TestingApi user, String target, String file) {
    HttpResponse<String> response = send(user, target, file);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
    return user.await(TestingApi.json(response).path("id").asText());
  }
}
