package dev.weir.web.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.web.WebNode;
import dev.weir.web.api.console.ConsoleParameter;
import dev.weir.web.api.console.ConsoleTab;
import dev.weir.web.api.console.ConsoleTabRequest;
import dev.weir.web.api.console.SavedQueryRequest;
import dev.weir.web.api.console.SavedQueryResponse;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests saved queries and tabs against a real on-disk database. */
class ConsoleServiceIT {
  private static final List<ConsoleParameter> STATE =
      List.of(new ConsoleParameter("state", "Text", "O'Hare \"x\""));

  @TempDir Path folder;
  private final TestingWebWarehouse warehouse = new TestingWebWarehouse();
  private final Caller bob = warehouse.bob();
  private final Caller eve = warehouse.eve();
  private WebNode node;

  @BeforeEach
  void start() {
    node = WebNode.start(WebConfig.standard("http://127.0.0.1:7400"), warehouse.ports(folder));
  }

  @AfterEach
  void stop() {
    node.close();
    warehouse.close();
  }

  @Test
  void shouldShowASavedQueryToOthersOnlyWhenItIsShared() {
    // Given
    SavedQueryResponse own =
        console().addQuery(bob, new SavedQueryRequest("Late", "SELECT 1", false, null));

    // Then
    assertThat(console().listQueries(bob)).containsExactly(own);
    assertThat(console().listQueries(eve)).isEmpty();
    assertThatThrownBy(() -> console().readQuery(eve, own.id()))
        .hasMessageContaining("not shared with you");

    // When
    console().putQuery(bob, own.id(), new SavedQueryRequest("Late", "SELECT 2", true, STATE));

    // Then
    SavedQueryResponse seen = console().readQuery(eve, own.id());
    assertThat(seen.sql()).isEqualTo("SELECT 2");
    assertThat(seen.parameters()).isEqualTo(STATE);
    assertThat(seen.owner()).isEqualTo("bob");
    assertThat(seen.editable()).isFalse();
    assertThatThrownBy(() -> console().deleteQuery(eve, own.id()))
        .hasMessageContaining("belongs to bob");
    console().deleteQuery(bob, own.id());
    assertThat(console().listQueries(eve)).isEmpty();
  }

  @Test
  void shouldRejectAQueryWithoutATitleAndAnInvalidTab() {
    assertThatThrownBy(
            () -> console().addQuery(bob, new SavedQueryRequest(" ", "SELECT 1", true, null)))
        .hasMessageContaining("requires a title");
    assertThatThrownBy(
            () -> console().putTab(bob, "../a", new ConsoleTabRequest("A", "SELECT 1", null, null)))
        .hasMessageContaining("Invalid tab ID");
    List<ConsoleParameter> unknownType = List.of(new ConsoleParameter("a", "List", ""));
    assertThatThrownBy(
            () -> console().putTab(bob, "a", new ConsoleTabRequest("A", "", null, unknownType)))
        .hasMessageContaining("invalid entry");
  }

  @Test
  void shouldPersistEachUsersTabsInOrderAcrossARestart() {
    // Given
    console().putTab(bob, "a", new ConsoleTabRequest("A", "SELECT 1", null, null));
    console().putTab(eve, "a", new ConsoleTabRequest("Of Eve", "", null, null));
    console().putTab(bob, "b", new ConsoleTabRequest("B", "SELECT 2", "saved", STATE));

    // When
    console().putTab(bob, "a", new ConsoleTabRequest("A", "SELECT 3", null, null));
    console().deleteTab(eve, "a");
    node.close();
    start();

    // Then
    assertThat(console().listTabs(bob))
        .containsExactly(
            new ConsoleTab("a", "A", "SELECT 3", null, List.of()),
            new ConsoleTab("b", "B", "SELECT 2", "saved", STATE));
    assertThat(console().listTabs(eve)).isEmpty();
  }

  private ConsoleService console() {
    return node.library().console();
  }
}
