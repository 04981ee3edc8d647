package dev.weir.engine.trino.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrinoEndpointTest {
  private static final String OLD = "the-old-token-of-the-test-warehouse";
  private static final String NEW = "the-new-token-of-the-test-warehouse";
  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final Instant LATER = NOW.plusSeconds(60);
  private static final TrinoName TABLE = new TrinoName("a.b", "t");
  private static final QueryGrant GRANT =
      new QueryGrant(
          false,
          Set.of(),
          List.of(new QueryGrant.Table(TABLE, new TrinoPolicy("a OR b", Map.of("pin", "NULL")))));
  private static final String TABLE_PATH =
      TrinoProperties.CATALOG_PATH + "/v1/namespaces/a%1Fb/tables/t";

  private final GrantCipher<QueryGrant> queries = queries(ComponentToken.of(OLD));
  private final GrantCipher<CatalogGrant> catalogs =
      new GrantCipher<>(
          ComponentToken.of(OLD), "catalog", CatalogGrant.class, InstantSource.fixed(NOW));
  private final TrinoEndpoint endpoint =
      new TrinoEndpoint(queries, catalogs, new IcebergMetadataCache(new InMemoryFileIO(), 1_000));
  private final String user = queries.encrypt(GRANT, LATER);

  @TempDir Path folder;

  private static GrantCipher<QueryGrant> queries(ComponentToken token) {
    return new GrantCipher<>(token, "query", QueryGrant.class, InstantSource.fixed(NOW));
  }

  private GrantCipher<QueryGrant> gatewayWith(Map<String, String> files) throws IOException {
    Path secret = Files.createTempDirectory(folder, "secret");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(secret.resolve(file.getKey()), file.getValue());
    }
    return queries(ComponentToken.mounted(secret));
  }

  private TrinoEndpoint.Response post(String path, String name, String action) {
    String body =
        "{'input': {'context': {'identity': {'user': '%s'}}, 'action': %s}}"
            .formatted(name, action);
    return endpoint.handle(
        "POST", path, null, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static String table(String name, String more) {
    return "{'catalogName': 'weir', 'schemaName': 'a.b', 'tableName': '%s'%s}"
        .formatted(name, more);
  }

  private boolean allows(String operation, String table) {
    String action = "{'operation': '%s', 'resource': {'table': %s}}".formatted(operation, table);
    return post(TrinoProperties.ALLOW_PATH, user, action).json().equals("{\"result\":true}");
  }

  @Test
  void shouldAcceptGrantsOfGatewaysInTheAdjacentPhaseOfARotation() throws IOException {
    List<GrantCipher<QueryGrant>> phases =
        List.of(
            gatewayWith(Map.of("token", OLD)),
            gatewayWith(Map.of("token", OLD, "next-token", NEW)),
            gatewayWith(Map.of("token", NEW, "previous-token", OLD)),
            gatewayWith(Map.of("token", NEW)));
    for (int i = 1; i < phases.size(); i++) {
      assertThat(phases.get(i).decrypt(phases.get(i - 1).encrypt(GRANT, LATER))).contains(GRANT);
      assertThat(phases.get(i - 1).decrypt(phases.get(i).encrypt(GRANT, LATER))).contains(GRANT);
    }
    assertThat(phases.getLast().decrypt(user)).isEmpty();
  }

  @Test
  void shouldFailClosedWithoutAValidGrant() {
    String altered = (user.charAt(0) == 'A' ? "B" : "A") + user.substring(1);
    String otherKind = catalogs.encrypt(new CatalogGrant(List.of()), LATER);
    for (String name : List.of("", "admin", "?", altered, otherKind, queries.encrypt(GRANT, NOW))) {
      assertThat(post(TrinoProperties.ALLOW_PATH, name, "{'operation': 'ExecuteQuery'}").json())
          .isEqualTo("{\"result\":false}");
      assertThat(
              post(TrinoProperties.ALLOW_PATH, name, "{'operation': 'SelectFromColumns'}").status())
          .isEqualTo(403);
      assertThat(post(TrinoProperties.ROW_FILTERS_PATH, name, "{}").status()).isEqualTo(403);
      assertThat(post(TrinoProperties.COLUMN_MASKS_PATH, name, "{}").status()).isEqualTo(403);
    }
    assertThat(endpoint.handle("GET", TABLE_PATH, "Bearer " + user, new byte[0]).status())
        .isEqualTo(403);
    assertThat(post(TrinoProperties.ALLOW_PATH, user, "{").status()).isEqualTo(400);
  }

  @Test
  void shouldAllowOnlyReadingTheGrantedTables() {
    assertThat(allows("SelectFromColumns", table("t", ", 'columns': ['pin']"))).isTrue();
    assertThat(allows("SelectFromColumns", table("t", ", 'columns': ['pin', '$path']"))).isFalse();
    assertThat(allows("SelectFromColumns", table("t$files", ""))).isFalse();
    assertThat(allows("InsertIntoTable", table("t", ""))).isFalse();
    assertThat(allows("AnOperationOfALaterVersion", table("t", ""))).isFalse();
  }

  @Test
  void shouldReturnOneFilterAndTheMasksByPosition() {
    String filters = "{'resource': {'table': %s}}";
    assertThat(
            post(TrinoProperties.ROW_FILTERS_PATH, user, filters.formatted(table("t", ""))).json())
        .isEqualTo("{\"result\":[{\"expression\":\"a OR b\"}]}");
    assertThat(
            post(TrinoProperties.ROW_FILTERS_PATH, user, filters.formatted(table("u", ""))).json())
        .isEqualTo("{\"result\":[{\"expression\":\"false\"}]}");
    String columns =
        "{'filterResources': [{'column': %s}, {'column': %s}]}"
            .formatted(table("t", ", 'columnName': 'id'"), table("t", ", 'columnName': 'pin'"));
    assertThat(post(TrinoProperties.COLUMN_MASKS_PATH, user, columns).json())
        .isEqualTo("{\"result\":[{\"index\":1,\"viewExpression\":{\"expression\":\"NULL\"}}]}");
  }

  @Test
  void shouldServeAReadOnlyCatalog() {
    String token =
        "Bearer "
            + catalogs.encrypt(
                new CatalogGrant(List.of(new CatalogGrant.Table(TABLE, null, null, Set.of()))),
                LATER);
    assertThat(endpoint.handle("GET", TABLE_PATH, token, new byte[0]).status()).isEqualTo(200);
    assertThat(endpoint.handle("GET", TABLE_PATH + "2", token, new byte[0]).status())
        .isEqualTo(404);
    for (String method : List.of("POST", "PUT", "DELETE")) {
      assertThat(endpoint.handle(method, TABLE_PATH, token, new byte[0]).status()).isEqualTo(403);
    }
  }
}
