package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.apply.ContentAppliers;
import dev.weir.apply.ResourceLookup;
import dev.weir.apply.TokenSecrets;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.client.testing.TestingApi;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.user.ServiceUserStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.server.resources.DirectoryTokenSecrets;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests ServiceUser resources in standalone mode, and their applier with a chosen time and faults.
 */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
class ServiceUsersIT {
  private static final String RESOURCES = "/api/v1/resources";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingApi admin;
  private Path secrets;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
    secrets = node.folder().root().resolve("secrets");
    put(
        "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: local}\nspec: {profile: Development}");
  }

  @Test
  void shouldRotateOnDemandAndRecoverAPrunedUser() throws IOException {
    apply("su-etl", "", "AsSpecified");
    String first = token("su-etl");
    admin.succeed("CREATE ROLE su_loaders");
    admin.succeed("GRANT ROLE su_loaders TO USER \"su-etl\"");

    apply("su-etl", "rotation: {trigger: a}", "overlapEndTime");
    String second = token("su-etl");
    assertThat(List.of(first, second)).doesNotHaveDuplicates().allMatch(this::isValid);
    assertThat(admin.get(RESOURCES + "/ServiceUser/su-etl").body()).doesNotContain(first, second);
    assertThat(Files.getPosixFilePermissions(file("su-etl")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    assertThat(delete("su-etl")).contains("was disabled");
    assertThat(List.of(first, second)).noneMatch(this::isValid);
    assertThat(file("su-etl").getParent()).doesNotExist();
    apply("su-etl", "", "AsSpecified");
    assertThat(admin.get("/api/v1/roles/su_loaders").body()).contains("su-etl");

    apply("su-heir", "userName: su-etl", "AlreadyOwned");
    String third = token("su-etl");
    assertThat(delete("su-etl")).contains("adopts it");
    await("su-heir", "AsSpecified");
    assertThat(List.of(third, token("su-heir"))).allMatch(this::isValid);

    Files.delete(file("su-heir"));
    TestingAccess.await("a new Secret", () -> Files.exists(file("su-heir")));
    assertThat(token("su-heir")).matches(this::isValid);
    delete("su-heir");
  }

  @Test
  void shouldTakeOverNeitherAPersonNorAForeignSecret() throws IOException {
    admin.succeed("CREATE USER su_person");
    String own =
        TestingApi.json(admin.post("/api/v1/tokens", "{\"user\": \"su_person\"}"))
            .path("token")
            .asText();
    Files.createDirectories(file("su-squatter").getParent());
    Files.writeString(file("su-squatter"), "foreign");

    apply("su-person", "userName: su_person", "is not a service user");
    apply("su-admin", "userName: admin", "is not a service user");
    apply("su-squatter", "", "does not belong to this resource");
    assertThat(file("su-person")).doesNotExist();
    for (String name : List.of("su-person", "su-admin", "su-squatter")) {
      assertThat(delete(name)).contains("no user was changed");
    }

    assertThat(own).matches(this::isValid);
    assertThat(token("su-squatter")).isEqualTo("foreign");
  }

  @Test
  void shouldRotateOnScheduleAndEndTheOverlap() throws IOException {
    String daily = "rotation: {every: 24h, overlap: 1h}";
    ApplyResult created = reconcile("su-daily", daily, 0, false);
    String first = token("su-daily");
    reconcile("su-daily", daily, 23, false);
    assertThat(token("su-daily")).isEqualTo(first);
    assertThat(((ServiceUserStatus) created.status()).token().nextRotationTime()).isNotNull();

    reconcile("su-daily", daily, 25, false);
    String second = token("su-daily");
    assertThat(second).isNotEqualTo(first);

    reconcile("su-daily", "rotation: {trigger: a}", 0, false);
    String third = token("su-daily");
    reconcile("su-daily", daily, 0, false);
    assertThat(second).matches(this::isValid);
    reconcile("su-daily", daily, 2, false);
    assertThat(List.of(first, second, third)).filteredOn(this::isValid).containsExactly(third);

    reconcile("su-daily", "rotation: {trigger: leak, overlap: 0s}", 0, false);
    assertThat(isValid(third)).isFalse();
  }

  @Test
  void shouldRetainTheStoredTokenAndRevokeOrphansAfterCrashes() throws IOException {
    reconcile("su-crash", "", 0, false);
    String first = token("su-crash");

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(
              () -> reconcile("su-crash", "rotation: {trigger: a, overlap: 0s}", 0, true))
          .hasMessage("crash");
      assertThat(token("su-crash")).isEqualTo(first).matches(this::isValid);
    }
    reconcile("su-crash", "rotation: {trigger: a}", 0, false);

    assertThat(List.of(first, token("su-crash"))).doesNotHaveDuplicates().allMatch(this::isValid);
    assertThat(TestingApi.json(admin.get("/api/v1/tokens")).findValuesAsText("user"))
        .filteredOn("su-crash"::equals)
        .hasSize(2);
  }

  @Test
  void shouldRevertManualChangesAndIssueNoOtherTokens() throws IOException {
    reconcile("su-drift", "", 0, false);
    TestingApi service = new TestingApi(base, token("su-drift"));
    assertThat(service.post("/api/v1/tokens", "{}").body()).contains("only its ServiceUser");
    var promoted =
        TestingApi.send(
            admin
                .request("/api/v1/users/su-drift")
                .header("Content-Type", "application/json")
                .method("PATCH", BodyPublishers.ofString("{\"admin\": true}")));
    assertThat(promoted.headers().allValues("Warning")).hasSize(1);
    Files.writeString(file("su-drift"), node.adminToken());

    reconcile("su-drift", "", 0, false);

    assertThat(token("su-drift")).isNotEqualTo(node.adminToken());
    assertThat(service.post("/api/v1/service-users/su-drift/tokens", "{}").statusCode())
        .isEqualTo(403);
    assertThat(admin.succeed("DROP USER \"su-drift\"").path("warnings").toString())
        .contains("ServiceUser default/su-drift");
    reconcile("su-drift", "", 0, false);
    assertThat(token("su-drift")).matches(this::isValid);

    admin.succeed("DROP USER \"su-drift\"");
    admin.succeed("CREATE USER \"su-drift\"");
    assertThat(reconcile("su-drift", "", 0, false).hasReason(Reason.ALREADY_OWNED)).isTrue();
    assertThat(admin.succeed("DROP USER \"su-drift\"").path("warnings")).isEmpty();
  }

  private record TestingLookup(TokenSecrets stored, boolean crash)
      implements ResourceLookup, TokenSecrets {
    @Override
    public Optional<Warehouse> find(Kind kind, String namespace, String name) {
      return Optional.of(
          ResourceParser.parseOne(
              Warehouse.class,
              "test",
              "apiVersion: weir.dev/v1alpha1\nkind: Warehouse\nmetadata: {name: local}\nspec: {profile: Development}"));
    }

    @Override
    public TokenSecrets tokenSecrets() {
      return this;
    }

    @Override
    public Map<String, String> load(ServiceUser resource) {
      return stored.load(resource);
    }

    @Override
    public void store(ServiceUser resource, Map<String, String> values) {
      if (crash) {
        throw new IllegalStateException("crash");
      }
      stored.store(resource, values);
    }
  }

  private ApplyResult reconcile(String name, String spec, int hoursLater, boolean crash) {
    try (RestClient api =
        RestClient.forCommand("http://" + base.getAuthority(), node.adminToken())) {
      return new ContentAppliers(api, new TestingLookup(new DirectoryTokenSecrets(secrets), crash))
          .apply(
              ResourceParser.parseOne(ServiceUser.class, "test", yaml(name, spec)),
              Instant.now().plus(Duration.ofHours(hoursLater)));
    }
  }

  private static String yaml(String name, String spec) {
    return "apiVersion: weir.dev/v1alpha1\nkind: ServiceUser\nmetadata: {name: %s}\nspec: {warehouseRef: {name: local}, %s}"
        .formatted(name, spec);
  }

  private void apply(String name, String spec, String expected) {
    put(yaml(name, spec));
    await(name, expected);
  }

  private void await(String name, String expected) {
    TestingAccess.await(
        name + ": " + expected,
        () -> admin.get(RESOURCES + "/ServiceUser/" + name).body().contains(expected));
  }

  private void put(String yaml) {
    TestingAccess.ok(
        TestingApi.send(
            admin
                .request(RESOURCES)
                .header("Content-Type", "application/yaml")
                .PUT(BodyPublishers.ofString(yaml))));
  }

  private String delete(String name) {
    return admin.delete(RESOURCES + "/ServiceUser/" + name).body();
  }

  private Path file(String name) {
    return secrets.resolve(name + "-token/token");
  }

  private String token(String name) throws IOException {
    return Files.readString(file(name));
  }

  private boolean isValid(String token) {
    return new TestingApi(base, token).get("/api/v1/tokens").statusCode() == 200;
  }
}
