package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.audit.AuditRepository;
import dev.weir.database.session.InvitationRepository;
import dev.weir.database.session.SignInLink;
import dev.weir.database.session.SignInLinkRepository;
import dev.weir.web.AccessServices;
import dev.weir.web.api.access.InvitationRequest;
import dev.weir.web.api.access.NewInvitationResponse;
import dev.weir.web.api.access.SignInLinkRequest;
import dev.weir.web.api.access.SignInLinkSecret;
import dev.weir.web.mail.Mailer;
import dev.weir.web.user.InvitationMail;
import dev.weir.web.user.InvitationService;
import dev.weir.web.user.SignInLinkService;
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
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests mailed links, which further services on the shared process's database send. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class SignInLinksIT {
  private static final String URL = "https://weir.example.com";

  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  @Inject MetaServiceBlockingStub meta;
  @Inject MetadataDatabase database;
  @Inject AuditLog audit;
  @Inject AccessServices access;
  private final BlockingQueue<String> mails = new LinkedBlockingQueue<>();
  private final Mailer mailer = (to, subject, text) -> mails.add(to + "\n" + text);
  private final String client = UUID.randomUUID().toString();
  private TestingCalls admin;

  @BeforeEach
  void connect() {
    admin = new TestingCalls(new TestingApi(base, node.adminToken()), Map.of());
  }

  @Test
  void shouldSignInOnceAmongConcurrentRequests() throws Exception {
    create("linked");
    String secret = requestSecret("Linked@Example.com");
    assertThat(
            admin.as(null).call("POST /sign-in-links/preview", body(secret)).path("user").asText())
        .isEqualTo("linked");
    assertThatThrownBy(() -> service(Duration.ofMinutes(16)).accept(new SignInLinkSecret(secret)))
        .hasMessage("This sign-in link has expired.");

    List<HttpResponse<String>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<HttpResponse<String>> accept =
          () -> admin.as(null).send("POST /sign-in-links/accept", body(secret));
      for (Future<HttpResponse<String>> each : threads.invokeAll(Collections.nCopies(4, accept))) {
        responses.add(each.get());
      }
    }

    responses.sort(Comparator.comparing(HttpResponse::statusCode));
    assertThat(responses.subList(1, 4))
        .allSatisfy(lost -> assertThat(lost.body()).contains("has already been used"));
    String cookie = responses.getFirst().headers().firstValue("Set-Cookie").orElseThrow();
    TestingCalls linked = admin.as(null).with("Cookie", cookie.substring(0, cookie.indexOf(';')));
    assertThat(linked.call("GET /session").path("principal").asText()).isEqualTo("linked");
    assertThat(linked.call("GET /tokens")).hasSize(1);
    assertThat(
            linked
                .with("X-Weir-Request", "1")
                .send("PATCH /users/admin", "{'email': 'a@example.com'}")
                .statusCode())
        .isEqualTo(403);
    assertThat(new SignInLinkRepository(database).find(secret)).isEmpty();
    assertThat(admin.call("GET /audit?object=linked").toString())
        .contains("Sign-in link of linked")
        .doesNotContain(secret);
  }

  @Test
  void shouldRevokeALinkWhenItsUserChanges() throws Exception {
    for (String name : List.of("readdressed", "recreated", "revoked", "suspended")) {
      create(name);
      String secret = requestSecret(name + "@example.com");
      switch (name) {
        case "readdressed" -> admin.call("PATCH /users/" + name, "{'email': 'other@example.com'}");
        case "revoked" -> admin.call("DELETE /users/" + name + "/tokens");
        case "suspended" -> admin.call("PATCH /users/" + name, "{'disabled': true}");
        default -> {
          admin.api().succeed("DROP USER " + name);
          create(name);
        }
      }
      assertThat(admin.as(null).fail("POST /sign-in-links/accept", body(secret)))
          .as(name)
          .contains("was revoked");
    }
    admin.api().succeed("CREATE USER \"recipient@example.com\"");
    for (String name : List.of("readdressed", "revoked", "suspended", "recipient", "unknown")) {
      service(Duration.ZERO).request(new SignInLinkRequest(name + "@example.com"), client);
      while (admin.audit("action=request-link&outcome=FAILED&object=" + name).isEmpty()) {
        Thread.sleep(20);
      }
    }
    assertThat(mails).isEmpty();
    assertThat(audit.list("default", new AuditRepository.Page(null, null, 1_000)))
        .filteredOn(stored -> stored.entry().action().equals("request-link"))
        .extracting(stored -> stored.entry().tenant())
        .containsOnly(AuditRepository.ANONYMOUS_TENANT);
  }

  @Test
  void shouldRefuseAPendingLinkOfAUserWithoutAccess() throws Exception {
    create("overtaken");
    SignInLinkRepository links = new SignInLinkRepository(database);
    SignInLink sent = links.find(Sha256.hex(requestSecret("overtaken@example.com"))).orElseThrow();
    admin.call("DELETE /users/overtaken/tokens");

    // A delivery that checked the user's access before the revocation stores its link after it.
    links.insert(
        new SignInLink(
            Sha256.hex("late"),
            sent.tenant(),
            sent.userId(),
            sent.addressHash(),
            sent.expiresEpochMillis(),
            SignInLink.State.PENDING));

    assertThat(admin.as(null).fail("POST /sign-in-links/accept", body("late")))
        .contains("was revoked");
  }

  @Test
  void shouldNotRestoreAccessWhenTheAddressIsCleared() throws Exception {
    admin.call("POST /users", "{'name': 'cleared@example.com', 'email': 'former@example.com'}");
    admin.call("DELETE /users/cleared@example.com/tokens");
    admin.call("PATCH /users/cleared@example.com", "{'email': ''}");

    service(Duration.ZERO).request(new SignInLinkRequest("cleared@example.com"), client);
    while (admin.audit("action=request-link&object=cleared").isEmpty()) {
      Thread.sleep(20);
    }

    assertThat(admin.audit("action=request-link&outcome=FAILED&object=cleared")).isNotEmpty();
    assertThat(mails).isEmpty();
  }

  @Test
  void shouldSendNoLinkToTheBuiltInAdministrator() throws Exception {
    admin.call("PATCH /users/admin", "{'email': 'built-in@example.com'}");
    try {
      service(Duration.ZERO).request(new SignInLinkRequest("built-in@example.com"), client);
      while (admin.audit("action=request-link&object=built-in").isEmpty()) {
        Thread.sleep(20);
      }
      assertThat(mails).isEmpty();
    } finally {
      admin.call("PATCH /users/admin", "{'email': ''}");
    }
  }

  @Test
  void shouldLimitRequestsAcrossServersWhetherOrNotTheUserExists() {
    create("limited");
    for (String address : List.of("limited@example.com", "absent@example.com")) {
      SignInLinkRequest request = new SignInLinkRequest(address);
      for (int i = 0; i < 3; i++) {
        service(Duration.ZERO).request(request, client + i);
      }
      assertThatThrownBy(() -> service(Duration.ZERO).request(request, client))
          .hasMessage("Too many sign-in links were requested.");
    }
    SignInLinkService links = service(Duration.ZERO);
    for (int i = 0; i < 30; i++) {
      links.request(new SignInLinkRequest("guess" + i + "@example.com"), client);
    }
    SignInLinkRequest another = new SignInLinkRequest("another@example.com");
    assertThatThrownBy(() -> links.request(another, client))
        .hasMessage("Too many sign-in links were requested.");
    service(Duration.ofMinutes(16)).request(another, client);
  }

  @Test
  void shouldReportWhetherAnInvitationWasMailed() {
    create("mailed");
    Caller inviter = new MetaAuthenticator(meta).authenticate(node.adminToken());
    InvitationService invitations = invitations(mailer);

    assertThat(invitations.create(inviter, "mailed", new InvitationRequest(null, false)).mailedTo())
        .isNull();
    NewInvitationResponse sent = invitations.create(inviter, "mailed", null);
    NewInvitationResponse failed = invitations(Mailer.NONE).create(inviter, "mailed", null);

    assertThat(sent.mailedTo()).isEqualTo("mailed@example.com");
    assertThat(mails).singleElement().asString().contains(sent.url());
    assertThat(failed.mailProblem()).contains("no mail server");
    assertThat(failed.url()).startsWith(URL + "/invite#");
  }

  private InvitationService invitations(Mailer sender) {
    return new InvitationService(
        new MetaServiceCalls(meta),
        new InvitationRepository(database),
        new InvitationMail(true, sender),
        audit,
        URL,
        InstantSource.system());
  }

  private void create(String name) {
    admin.call("POST /users", "{'name': '%s', 'email': '%1$s@example.com'}".formatted(name));
  }

  /** Returns another web server's service, whose clock is ahead by {@code offset}. */
  private SignInLinkService service(Duration offset) {
    return new SignInLinkService(
        WebConfig.standard(URL).withMail(true),
        new SignInLinkService.Ports(
            new MetaServiceCalls(meta), database, access.sessions(), mailer, audit),
        InstantSource.offset(InstantSource.system(), offset));
  }

  private String requestSecret(String address) throws InterruptedException {
    service(Duration.ZERO).request(new SignInLinkRequest(address), client);
    String mail = mails.take();
    assertThat(mail).startsWithIgnoringCase(address);
    String prefix = URL + "/sign-in#";
    return mail.lines()
        .filter(line -> line.startsWith(prefix))
        .findFirst()
        .orElseThrow()
        .substring(prefix.length());
  }

  private static String body(String secret) {
    return "{'secret': '" + secret + "'}";
  }
}
