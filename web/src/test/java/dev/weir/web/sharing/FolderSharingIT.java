package dev.weir.web.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ResourceDocument;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.crds.DraftMark;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.web.WebNode;
import dev.weir.web.api.content.TrashRequest;
import dev.weir.web.api.sharing.FolderSharingRequest;
import dev.weir.web.api.sharing.SharingGrant;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import dev.weir.web.trash.TrashService;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the grant lists of folders. Only ada is an administrator, and bob has the role readers. */
class FolderSharingIT {
  private static final String SLUG = "on-time";
  private static final SharingGrant BOB_VIEWS = new SharingGrant(null, "readers", false);
  private static final SharingGrant BOB_EDITS = new SharingGrant(null, "readers", true);

  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private final Caller ada = warehouse.ada();
  private final Caller bob = warehouse.bob();
  private final Caller eve = warehouse.eve();
  private WebNode.Ports ports;
  private WebNode node;
  private DashboardService dashboards;
  private FolderSharingService folders;

  @BeforeEach
  void start(@TempDir Path directory) {
    ports = warehouse.ports(directory);
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), ports);
    dashboards = node.content().dashboards().service();
    folders = node.library().folders();
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldApplyAListToSubfoldersListsAndSearch() {
    put(ada, "/Ops / Daily/", "");
    share("Op");
    assertVisible(eve, true);
    ContentRepository otherServer = new ContentRepository(ports.database());
    ContentSummary cached = otherServer.list(ada.tenant(), ContentKind.DASHBOARD).getFirst();

    share("Ops", BOB_VIEWS);

    assertThat(otherServer.isCurrent(cached)).isFalse();
    assertVisible(eve, false);
    assertVisible(bob, true);
    assertThat(node.library().home().read(bob).shared()).hasSize(1);
    assertThat(folders.list(eve)).isEmpty();
    assertThat(folders.read(eve, "Ops").lists()).isEmpty();
    assertCode(ErrorCode.PERMISSION_DENIED, () -> put(bob, "Ops/Daily", ""));

    share("Ops/Daily", BOB_EDITS);
    put(bob, "Ops/Daily", "");
    assertThat(folders.read(bob, "Ops/Daily").lists()).hasSize(2);
    share("Ops");
    assertVisible(bob, true);
    assertVisible(TestingCallers.user(bob.tenant(), bob.id(), "", Ids.of("readers", 2)), false);
    folders.delete(ada, "Ops/Daily");
    assertVisible(bob, false);
    folders.delete(ada, "Ops");
    assertVisible(eve, true);
  }

  @Test
  void shouldLetNoEditorMoveAnObjectOrChangeAList() {
    share("Ops", BOB_EDITS);
    share("Wider", BOB_EDITS, new SharingGrant("eve", null, false));
    put(ada, "Ops", "Everyone");

    put(bob, "Ops/Archive", "Everyone");
    assertCode(ErrorCode.PERMISSION_DENIED, () -> put(bob, "Open", "Everyone"));
    assertCode(ErrorCode.PERMISSION_DENIED, () -> put(bob, "Wider", "Everyone"));
    assertCode(ErrorCode.PERMISSION_DENIED, () -> dashboards.delete(bob, SLUG));
    assertCode(ErrorCode.PERMISSION_DENIED, () -> folders.delete(bob, "Ops"));
    assertCode(
        ErrorCode.PERMISSION_DENIED,
        () -> folders.put(bob, "New", new FolderSharingRequest(List.of())));
    assertCode(ErrorCode.INVALID_RESOURCE, () -> put(ada, "Open", ""));
    assertCode(
        ErrorCode.INVALID_RESOURCE, () -> share("Ops", new SharingGrant("nobody", null, true)));
    for (String path : List.of(" / ", "a\0", "x".repeat(201))) {
      assertCode(ErrorCode.BAD_REQUEST, () -> share(path));
    }
    assertVisible(eve, false);
  }

  @Test
  void shouldShareAnObjectOnlyWhileItIsInTheFolder() {
    share("Ops", BOB_VIEWS);
    assertCode(ErrorCode.PERMISSION_DENIED, () -> put(bob, "Ops", "Private"));
    put(bob, "Own", "Private");
    assertCode(ErrorCode.PERMISSION_DENIED, () -> put(bob, "Ops/New", "Private"));
    share("Ops", BOB_EDITS, new SharingGrant("eve", null, false));

    put(bob, "Ops", "Private");
    assertVisible(eve, true);
    put(bob, "Own", "Private");
    assertVisible(eve, false);

    ports.audit().flush();
    List<String> audited =
        ports
            .database()
            .transact(
                connection ->
                    JdbcStatements.list(
                        connection,
                        "SELECT object FROM audit_log WHERE action = 'share'",
                        row -> row.getString(1)));
    assertThat(audited)
        .contains("Folder Ops: role readers can edit, user eve can view")
        .anyMatch(entry -> entry.endsWith("moved from folder 'Ops' to 'Own'"));
  }

  @Test
  void shouldLeaveADraftOutsideTheFolderOfItsSource() {
    share("Operations", BOB_VIEWS, new SharingGrant("eve", null, true));
    ObjectNode draft = ResourceDocument.read(TestingDashboards.onTime("On time"));
    draft.withObjectProperty("spec").put("visibility", "Private");
    DraftMark.of("source", draft).addTo(draft);

    dashboards.put(bob, SLUG, draft.toString(), OptionalLong.of(0));
    put(bob, "Operations/Next", "Private");

    assertVisible(bob, true);
    assertVisible(eve, false);
  }

  @Test
  void shouldRestoreFromTheTrashOnlyForAnEditorOfTheFolder() {
    TrashService trash = node.library().trash();
    put(bob, "Ops/Daily", "Private");
    String id = trash.add(bob, new TrashRequest(ContentKind.DASHBOARD, SLUG)).id();

    share("Ops", BOB_VIEWS);
    assertCode(ErrorCode.PERMISSION_DENIED, () -> trash.restore(bob, id));

    share("Ops", BOB_EDITS);
    assertThat(trash.restore(bob, id).slug()).isEqualTo(SLUG);
  }

  private void share(String path, SharingGrant... grants) {
    folders.put(ada, path, new FolderSharingRequest(List.of(grants)));
  }

  private void put(Caller caller, String folder, String visibility) {
    String fields = folder + (visibility.isEmpty() ? "" : "\", \"visibility\": \"" + visibility);
    dashboards.put(
        caller,
        SLUG,
        TestingDashboards.onTime("On time").replace("Operations", fields),
        OptionalLong.empty());
  }

  private void assertVisible(Caller caller, boolean visible) {
    assertThat(dashboards.list(caller)).hasSize(visible ? 1 : 0);
    assertThat(
            node.library().search().search(caller, "On time", 10).stream()
                .anyMatch(hit -> hit.slug().equals(SLUG)))
        .isEqualTo(visible);
    if (visible) {
      assertThat(dashboards.read(caller, SLUG).slug()).isEqualTo(SLUG);
    } else {
      assertCode(ErrorCode.RESOURCE_NOT_FOUND, () -> dashboards.read(caller, SLUG));
    }
  }

  private static void assertCode(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            WeirException.class, error -> assertThat(error.code()).isEqualTo(code));
  }
}
