package dev.weir.web.collaboration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.sharing.Visibility;
import dev.weir.web.WebNode;
import dev.weir.web.api.home.AttentionItem;
import dev.weir.web.api.notebook.CommentRequest;
import dev.weir.web.api.notebook.CommentResponse;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.api.sharing.SharingRequest;
import dev.weir.web.collaboration.CollaborationService.EditSession;
import dev.weir.web.notebook.NotebookCommentService;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests collaborative editing on two web servers that share a metadata DB but no messaging, so that
 * each must poll for changes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class CollaborationServiceIT {
  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private final NotebookScript script = new NotebookScript();
  private Path folder;
  private WebNode one;
  private WebNode two;

  @BeforeAll
  void start(@TempDir Path temp) {
    folder = temp;
    one = server();
    two = server();
  }

  private WebNode server() {
    return WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), warehouse.ports(folder));
  }

  @AfterAll
  void stop() {
    script.close();
    one.close();
    two.close();
    warehouse.close();
  }

  private void store(String slug) {
    String notebook = TestingDashboards.notebook("Why late").replace("why-late", slug);
    one.content().notebooks().put(warehouse.ada(), slug, notebook, OptionalLong.empty());
  }

  private TestingParticipant participant(Caller caller) {
    return new TestingParticipant(caller, script);
  }

  private String stored(WebNode server, String slug) {
    return server
        .content()
        .notebooks()
        .read(warehouse.ada(), slug)
        .resource()
        .path("spec")
        .toString();
  }

  @Test
  void shouldDistributeAndSaveEditsAndExternalChanges() throws Exception {
    // Given
    store("both");
    TestingParticipant ada = participant(warehouse.ada());
    TestingParticipant other = participant(warehouse.ada());
    TestingParticipant reader = participant(warehouse.bob());
    try (EditSession here = one.content().notebooks().collaboration().join(ada, "both");
        EditSession there = two.content().notebooks().collaboration().join(other, "both");
        EditSession reading = two.content().notebooks().collaboration().join(reader, "both")) {
      JsonNode joined = ada.await(each -> each.path("type").asText().equals("joined"));
      assertThat(joined.path("editable").asBoolean()).isTrue();

      // When two users edit the same word concurrently
      ada.write(here, spec -> spec.replace("Why late", "Why so late"));
      other.write(there, spec -> spec.replace("FROM flights", "FROM flights -- ภาษาไทย 😀"));

      // Then
      ada.awaitText("😀");
      other.awaitText("Why so late");
      reader.awaitText("Why so late");
      // Each server caches the notebook, and the next step overwrites it with one server's copy.
      while (!Stream.of(stored(one, "both"), stored(two, "both"))
          .allMatch(spec -> spec.contains("Why so late") && spec.contains("😀"))) {
        Thread.sleep(20);
      }

      // When the notebook is stored outside of collaborative editing
      ObjectNode resource =
          (ObjectNode) one.content().notebooks().read(warehouse.ada(), "both").resource();
      ((ObjectNode) resource.path("spec")).put("description", "By kubectl");
      one.content()
          .notebooks()
          .put(warehouse.ada(), "both", resource.toString(), OptionalLong.empty());

      // Then
      other.awaitText("By kubectl");
      ada.awaitText("By kubectl");
      assertThat(ada.spec()).isEqualTo(other.spec()).contains("😀", "Why so late");

      // And malformed or unauthorized edits are rejected
      assertRejected(ErrorCode.BAD_REQUEST, () -> here.edit(new byte[] {1, 2, 3, 4}));
      assertRejected(ErrorCode.PERMISSION_DENIED, () -> reading.edit(new byte[] {0, 0}));
      assertThat(other.spec()).isEqualTo(ada.spec());

      // When
      one.content().notebooks().delete(warehouse.ada(), "both");

      // Then
      ada.awaitRestart();
      other.awaitRestart();
    }
    assertRejected(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> one.content().notebooks().collaboration().join(ada, "both"));
  }

  @Test
  void shouldNotSendDeletedTextToAViewer() throws Exception {
    store("tidied");
    TestingParticipant ada = participant(warehouse.ada());
    TestingParticipant viewer = participant(warehouse.bob());
    try (EditSession session = one.content().notebooks().collaboration().join(ada, "tidied")) {
      ada.write(session, spec -> spec.replace("FROM flights", "FROM flights -- hunter2"));
      ada.write(session, spec -> spec.replace(" -- hunter2", "").replace("Why late", "Tidy"));
    }

    try (EditSession _ = two.content().notebooks().collaboration().join(viewer, "tidied")) {
      viewer.awaitText("Tidy");
    }

    assertThat(ada.holds("hunter2")).isTrue();
    assertThat(viewer.holds("hunter2")).isFalse();
  }

  @Test
  void shouldReportAnOversizedNotebookAndSaveItOnceShortened() throws Exception {
    // Given
    store("long");
    TestingParticipant ada = participant(warehouse.ada());
    try (EditSession session = one.content().notebooks().collaboration().join(ada, "long")) {
      String text = "x".repeat(NotebookSynchronizer.SPEC_LENGTH_MAX);

      // When
      ada.write(session, spec -> spec.replace("# Why late", text));

      // Then
      JsonNode refused = ada.await(each -> each.path("error").has("code"));
      assertThat(refused.at("/error/message").asText()).contains("1,000,000");
      assertThat(stored(one, "long")).contains("Why late");

      // When
      ada.write(session, spec -> spec.replace(text, "Short"));

      // Then
      while (!stored(one, "long").contains("Short")) {
        Thread.sleep(20);
      }
    }
  }

  @Test
  void shouldAllowEditsByRolesItIsSharedWith() throws Exception {
    // Given
    store("ours");
    ObjectNode resource =
        (ObjectNode) one.content().notebooks().read(warehouse.ada(), "ours").resource();
    String grants = "[{\"role\":\"readers\",\"privileges\":[\"Update\"]}]";
    ((ObjectNode) resource.path("spec")).set("grants", new ObjectMapper().readTree(grants));
    one.content()
        .notebooks()
        .put(warehouse.ada(), "ours", resource.toString(), OptionalLong.empty());

    // When a role member edits the notebook and tries to share it with all users
    TestingParticipant bob = participant(warehouse.bob());
    try (EditSession session = one.content().notebooks().collaboration().join(bob, "ours")) {
      bob.write(session, spec -> spec.replace("Why late", "Ours").replace(grants, "[]"));

      // Then
      while (!stored(two, "ours").contains("Ours")) {
        Thread.sleep(20);
      }
      assertThat(stored(two, "ours")).contains(grants);
    }
    assertRejected(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> one.content().notebooks().collaboration().join(participant(warehouse.eve()), "ours"));
    assertRejected(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> one.content().notebooks().readResults(warehouse.eve(), "ours", null));
    assertRejected(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> one.content().notebooks().readRun(warehouse.eve(), "ours"));
    NotebookCommentService comments = one.content().notebooks().comments();
    assertRejected(ErrorCode.RESOURCE_NOT_FOUND, () -> comments.list(warehouse.eve(), "ours"));
    assertRejected(
        ErrorCode.BAD_REQUEST,
        () -> comments.add(warehouse.ada(), "ours", new CommentRequest("intro", "@eve?", null)));
  }

  @Test
  void shouldKeepANotebookPrivateAndDisconnectAUserWhoLosesAccess() throws Exception {
    // Given
    store("draft");
    share("draft", List.of(new SharingGrant("eve", null, true)));
    TestingParticipant eve = participant(warehouse.eve());
    try (EditSession session = one.content().notebooks().collaboration().join(eve, "draft")) {
      // When an editor tries to publish it
      eve.write(session, spec -> spec.replace("Why late", "Mine").replace("Private", "Everyone"));
      JsonNode unused = eve.await(each -> each.path("type").asText().equals("stored"));

      // Then
      assertThat(stored(one, "draft")).contains("Mine", "Private");

      // When
      share("draft", List.of());

      // Then
      eve.awaitRestart();
    }
    assertRejected(
        ErrorCode.RESOURCE_NOT_FOUND,
        () -> one.content().notebooks().collaboration().join(eve, "draft"));
  }

  private void share(String slug, List<SharingGrant> grants) {
    SharingRequest request = new SharingRequest(Visibility.PRIVATE, grants);
    one.library().sharing().put(warehouse.ada(), "notebook", slug, request);
  }

  @Test
  void shouldStoreCommentsAndNotifyMentionedUsers() throws Exception {
    // Given
    store("talk");
    NotebookCommentService comments = one.content().notebooks().comments();
    TestingParticipant ada = participant(warehouse.ada());
    try (EditSession session = one.content().notebooks().collaboration().join(ada, "talk")) {
      // When
      CommentResponse requested =
          comments.add(
              warehouse.bob(), "talk", new CommentRequest("delays", "@ada, only ORD? 😀", null));

      // Then
      JsonNode reported = ada.await(each -> each.path("type").asText().equals("comments"));
      assertThat(reported).isNotNull();
      assertThat(one.library().home().read(warehouse.ada()).attention())
          .extracting(AttentionItem::link)
          .contains("/n/talk#delays");

      // When the cell is renamed and the comment gets a reply
      ada.write(session, spec -> spec.replace("\"delays\"", "\"by-origin\""));
      while (!stored(two, "talk").contains("by-origin")) {
        Thread.sleep(20);
      }
      comments.add(warehouse.ada(), "talk", new CommentRequest(null, "Yes.", requested.id()));

      // Then
      assertThat(comments.list(warehouse.bob(), "talk"))
          .extracting(CommentResponse::cell, CommentResponse::thread, CommentResponse::deletable)
          .containsExactly(
              tuple("by-origin", requested.id(), true), tuple("by-origin", requested.id(), false));
      assertThat(one.library().home().read(warehouse.ada()).attention())
          .extracting(AttentionItem::link)
          .doesNotContain("/n/talk#delays", "/n/talk#by-origin");
    }

    // When
    comments.resolve(warehouse.bob(), "talk", firstComment(comments).id(), true);

    // Then
    assertThat(firstComment(comments).resolvedBy()).isEqualTo("bob");
    String response = comments.list(warehouse.ada(), "talk").getLast().id();
    assertRejected(
        ErrorCode.PERMISSION_DENIED, () -> comments.delete(warehouse.bob(), "talk", response));
    comments.delete(warehouse.bob(), "talk", firstComment(comments).id());
    assertThat(comments.list(warehouse.ada(), "talk")).isEmpty();
  }

  private CommentResponse firstComment(NotebookCommentService comments) {
    return comments.list(warehouse.ada(), "talk").getFirst();
  }

  @Test
  void shouldSaveEditsLeftByAStoppedServer() throws Exception {
    // Given
    store("left");
    WebNode killed = server();
    TestingParticipant ada = participant(warehouse.ada());
    EditSession session = killed.content().notebooks().collaboration().join(ada, "left");

    // When
    ada.write(session, spec -> spec.replace("Why late", "Last words"));
    killed.close();

    // Then
    while (!stored(two, "left").contains("Last words")) {
      Thread.sleep(50);
    }
  }

  private static void assertRejected(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
