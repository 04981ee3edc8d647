package dev.weir.server.app;

import static dev.weir.server.app.TestingAccess.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.session.InvitationRepository;
import dev.weir.web.api.access.InvitationSecret;
import dev.weir.web.mail.Mailer;
import dev.weir.web.user.InvitationMail;
import dev.weir.web.user.InvitationService;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the management of users and their invitations. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class UsersIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject MetadataDatabase database;
  @Inject AuditLog audit;
  private final List<String> administrators = new ArrayList<>();
  private TestingCalls admin;

  @BeforeEach
  void connect() {
    admin = new TestingCalls(new TestingApi(base, node.adminToken()), Map.of());
  }

  @AfterEach
  void dropAdministrators() {
    administrators.forEach(name -> admin.api().succeed("DROP USER IF EXISTS " + name));
  }

  private static String invite(TestingCalls inviter, String user) {
    String url = inviter.call("POST /users/" + user + "/invitation", "{}").path("url").asText();
    return url.substring(url.indexOf("/invite#") + "/invite#".length());
  }

  private static String body(String secret) {
    return "{'secret': '" + secret + "'}";
  }

  private TestingCalls accept(String secret) {
    return admin.as(
        admin.as(null).call("POST /invitations/accept", body(secret)).path("token").asText());
  }

  private String refusal(String secret) {
    return admin.as(null).fail("POST /invitations/accept", body(secret));
  }

  @Test
  void shouldAcceptAnInvitationOnceAmongConcurrentRequests() throws Exception {
    admin.call("POST /users", "{'name': 'ines'}");
    String secret = invite(admin, "ines");
    assertThat(admin.as(null).call("POST /invitations/preview", body(secret)).path("user").asText())
        .isEqualTo("ines");

    List<HttpResponse<String>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<HttpResponse<String>> accept =
          () -> admin.as(null).send("POST /invitations/accept", body(secret));
      for (Future<HttpResponse<String>> each : threads.invokeAll(Collections.nCopies(8, accept))) {
        responses.add(each.get());
      }
    }

    responses.sort(Comparator.comparing(HttpResponse::statusCode));
    assertThat(responses.subList(1, 8))
        .allSatisfy(lost -> assertThat(lost.body()).contains("has already been used"));
    TestingCalls ines = admin.as(ok(responses.getFirst()).path("token").asText());
    assertThat(ines.call("GET /tokens")).hasSize(1);
    assertThat(admin.audit("object=of%20INES&outcome=OK"))
        .containsExactly("ines accept Invitation of ines OK");
    assertThat(admin.audit("action=INVITE&object=ines")).contains("admin invite User ines OK");
    assertThat(admin.audit("action=accept&object=ines&outcome=FAILED")).hasSize(7);
    assertThat(admin.audit("object=ines&from=0&to=1000")).isEmpty();
    assertThat(new InvitationRepository(database).find(secret)).isEmpty();
    for (String operation :
        List.of(
            "GET /users",
            "POST /users/ines/invitation",
            "PATCH /users/ines",
            "GET /guests",
            "GET /connections",
            "POST /roles/r/check")) {
      assertThat(ines.fail(operation, "{}")).startsWith("PERMISSION_DENIED");
    }
  }

  @Test
  void shouldReportWhyAnInvitationCannotBeUsed() {
    admin.call("POST /users", "{'name': 'invitee'}");
    String replaced = invite(admin, "invitee");
    String revoked = invite(admin, "invitee");
    admin.call("DELETE /users/invitee/invitation");
    String ofDroppedUser = invite(admin, "invitee");
    InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofDays(8));
    InvitationService nextWeek =
        new InvitationService(
            new MetaServiceCalls(meta),
            new InvitationRepository(database),
            new InvitationMail(false, Mailer.NONE),
            audit,
            "",
            later);

    assertThatThrownBy(() -> nextWeek.accept(new InvitationSecret(ofDroppedUser)))
        .hasMessage("This invitation has expired.");
    admin.api().succeed("DROP USER invitee");
    admin.api().succeed("CREATE USER invitee ADMIN");
    for (String secret : List.of(replaced, revoked, ofDroppedUser)) {
      assertThat(refusal(secret)).contains("revoked or replaced");
    }
    assertThat(refusal("invite_x")).contains("not valid");
    admin.call("DELETE /users/invitee");
  }

  @Test
  void shouldLimitAnInvitationToTheTokenThatCreatedIt() {
    admin.call("POST /users", "{'name': 'iris'}");
    JsonNode brief = admin.call("POST /tokens", "{'lifetimeSeconds': 600}");
    TestingCalls inviter = admin.as(brief.path("token").asText());
    TestingCalls iris = accept(invite(inviter, "iris"));
    String unused = invite(inviter, "iris");

    assertThat(iris.call("GET /tokens").at("/0/expiresEpochMillis"))
        .isEqualTo(brief.path("expiresEpochMillis"));
    admin.call("DELETE /tokens/" + brief.path("id").asText());
    assertThat(iris.fail("GET /session", "")).startsWith("UNAUTHENTICATED");
    assertThat(refusal(unused)).contains("revoked");
  }

  private TestingCalls newUser(TestingCalls inviter, String name) {
    inviter.call("POST /users", "{'name': '" + name + "', 'admin': true}");
    administrators.add(name);
    return accept(invite(inviter, name));
  }

  private JsonNode listed(String name) {
    return admin
        .call("GET /users")
        .valueStream()
        .filter(user -> user.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private String firstTokenOf(String name) {
    return admin
        .call("GET /tokens")
        .valueStream()
        .filter(token -> token.path("user").asText().equals(name))
        .findFirst()
        .orElseThrow()
        .path("id")
        .asText();
  }

  @ParameterizedTest
  @ValueSource(strings = {"removed", "disabled", "dropped"})
  void shouldKeepAndMarkTheUsersThatAFormerAdministratorInvited(String name) {
    TestingCalls senior = newUser(admin, name + "_senior");
    TestingCalls inviter = newUser(senior, name);
    String hired = name + "_hire";
    TestingCalls hire = newUser(inviter, hired);
    String unused = invite(inviter, hired);
    TestingCalls own = accept(invite(inviter, name));
    TestingCalls issued =
        admin.as(
            inviter
                .call(
                    "POST /tokens", "{'user': '" + hired + "', 'label': 'Personal sign-in token'}")
                .path("token")
                .asText());

    switch (name) {
      case "removed" -> admin.call("DELETE /users/removed");
      case "disabled" -> admin.call("PATCH /users/disabled", "{'disabled': true}");
      default -> assertThat(admin.api().rows("DROP USER dropped").toString()).contains(hired);
    }

    for (TestingCalls revoked : List.of(inviter, own, issued)) {
      assertThat(revoked.fail("GET /session", "")).startsWith("UNAUTHENTICATED");
    }
    assertThat(refusal(unused)).contains("revoked");
    assertThat(listed(hired).hasNonNull("invitationExpiresEpochMillis")).isFalse();
    if (!name.equals("dropped")) {
      assertThat(admin.audit("object=inviter%20" + name))
          .singleElement()
          .asString()
          .contains(hired);
    }
    // Replacing the token sheds neither the mark nor the link to the remaining ancestor.
    String first = firstTokenOf(hired);
    TestingCalls replaced = admin.as(hire.call("POST /tokens", "{}").path("token").asText());
    replaced.call("DELETE /tokens/" + first);
    assertThat(listed(hired).path("revokedIssuers")).hasToString("[\"" + name + "\"]");
    admin.call("DELETE /users/" + (name.equals("disabled") ? name : name + "_senior") + "/tokens");
    assertThat(replaced.fail("GET /session", "")).startsWith("UNAUTHENTICATED");
    assertThat(listed(hired).path("revokedIssuers")).isEmpty();
  }

  @Test
  void shouldMarkATokenThatRevokesTheTokenOfItsIssuer() {
    TestingCalls second = newUser(newUser(admin, "oriana"), "oleg");

    second.call("DELETE /tokens/" + firstTokenOf("oriana"));

    assertThat(listed("oleg").path("revokedIssuers")).hasToString("[\"oriana\"]");
  }

  @Test
  void shouldWarnAboutAShortenedLinkAndToken() {
    admin.call("POST /users", "{'name': 'wanda'}");
    TestingCalls brief =
        admin.as(admin.call("POST /tokens", "{'lifetimeSeconds': 600}").path("token").asText());

    assertThat(brief.call("POST /users/wanda/invitation", "{}").path("warnings").toString())
        .contains("earlier than requested");
    assertThat(
            admin
                .call("POST /invitations/accept", body(invite(brief, "wanda")))
                .path("warnings")
                .toString())
        .contains("expires earlier");
    assertThat(
            admin.call("POST /invitations/accept", body(invite(admin, "wanda"))).path("warnings"))
        .isEmpty();
  }

  @Test
  void shouldTreatADisabledUserAndAFormerAddressAsDropped() {
    admin.api().succeed("CREATE ROLE dolls");
    admin.call("POST /users", "{'name': 'dora', 'email': 'Dora@a.example', 'roles': ['dolls']}");
    TestingCalls dora = accept(invite(admin, "dora"));
    UserDirectory users = new UserDirectory(meta);
    String id = users.findByEmail("default", "dora@A.example").orElseThrow().id();
    assertThat(dora.send("GET /directory?q=DORA", "").body())
        .contains("\"hasEmail\":true")
        .doesNotContain("example");
    assertThat(admin.fail("POST /users", "{'name': 'twin', 'email': 'dora@a.example'}"))
        .startsWith("ALREADY_EXISTS");
    assertThat(admin.fail("PATCH /users/dora", "{'email': 'a@b.example, c@d.example'}"))
        .startsWith("BAD_REQUEST");

    admin.call("PATCH /users/dora", "{'email': 'New@a.example', 'disabled': true}");

    assertThat(users.find("default", id)).isEmpty();
    assertThat(users.listKnownNames("default")).contains("dora", "dora@a.example", "new@a.example");
    assertThatThrownBy(() -> users.findForJob("default", id)).hasMessageContaining("disabled");
    assertThat(admin.fail("POST /tokens", "{'user': 'dora'}")).contains("disabled");
    admin.call("PATCH /users/dora", "{'disabled': false}");
    assertThat(users.find("default", id).orElseThrow().roles()).containsExactly("dolls");
    assertThat(dora.fail("GET /session", "")).startsWith("UNAUTHENTICATED");

    TestingCalls again = accept(invite(admin, "dora"));
    String pending = invite(admin, "dora");
    admin.call("DELETE /users/dora/tokens");
    assertThat(again.fail("GET /session", "")).startsWith("UNAUTHENTICATED");
    assertThat(refusal(pending)).contains("revoked");
  }

  @Test
  void shouldProtectTheBuiltInAdministrator() {
    assertThat(admin.fail("PATCH /users/admin", "{'admin': false}"))
        .contains("must remain an administrator");
    assertThat(admin.fail("PATCH /users/admin", "{'disabled': true}")).startsWith("IN_USE");
    assertThat(admin.fail("DELETE /users/admin/tokens", "")).startsWith("IN_USE");
    assertThat(admin.fail("DELETE /users/admin", "")).startsWith("IN_USE");
  }
}
