package dev.weir.web.search.opensearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.WebNode;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.search.SearchEntry;
import dev.weir.web.search.SearchIndex;
import dev.weir.web.search.SearchIndexContractTest;
import dev.weir.web.search.SearchObject;
import dev.weir.web.search.SharedIndex;
import dev.weir.web.testing.TestingDashboards;
import dev.weir.web.testing.TestingWebWarehouse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long") // downloads and starts OpenSearch
class OpenSearchIndexIT extends SearchIndexContractTest {
  private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

  @TempDir static Path folder;
  private static TestingOpenSearch server;
  private static OpenSearchIndex index;

  @BeforeAll
  static void start() throws Exception {
    server = TestingOpenSearch.start(folder);
    index = new OpenSearchIndex(server.config(), InstantSource.system());
  }

  @AfterAll
  static void stop() {
    index.close();
    server.close();
  }

  /** Returns the index client of a web server with a fixed clock. */
  private static OpenSearchIndex at(Instant time) {
    return new OpenSearchIndex(server.config(), () -> time);
  }

  @Override
  protected SearchIndex index() {
    return index;
  }

  @Test
  void shouldRetainTheNewerOfTwoConcurrentWrites() {
    try (OpenSearchIndex early = at(NOW);
        OpenSearchIndex late = at(NOW.plusSeconds(1))) {
      // Given
      assertThat(early.stamps("newer")).isEmpty();
      late.write("newer", List.of(object("k", "2", entry("new", "Delay", ""))));

      // When
      early.write(
          "newer", List.of(object("k", "1", entry("old", "Delay", ""), entry("x", "Rest", ""))));

      // Then
      assertThat(find(late, "newer", "delay")).containsExactly("new");
      assertThat(early.stamps("newer")).containsEntry("k", "2");
    }
  }

  @Test
  void shouldReloadIndexStateAfterAMinute() throws Exception {
    // Given
    Instant[] time = {NOW};
    try (OpenSearchIndex other = new OpenSearchIndex(server.config(), () -> time[0])) {
      assertThat(other.stamps("emptied")).isEmpty();
      index.write("emptied", List.of(object("k", "1", entry("a", "Delay", ""))));

      // When
      time[0] = NOW.plus(Duration.ofMinutes(1));

      // Then
      assertThat(other.stamps("emptied")).containsEntry("k", "1");

      // When
      String name = "/weir-search-" + OpenSearchIds.ofTenant("emptied") + "-0";
      assertThat(server.request("DELETE", name)).contains("true");
      List<SearchObject> objects = List.of(object("k", "1", entry("a", "Delay", "")));

      // Then
      assertThatThrownBy(() -> other.write("emptied", objects)).hasMessageContaining("(404)");
      assertThat(other.stamps("emptied")).isEmpty();
      other.write("emptied", objects);
      assertThat(find(other, "emptied", "delay")).containsExactly("a");
    }
  }

  @Test
  void shouldDeleteOldIndexesAfterARebuild() throws Exception {
    // Given
    index.write("rebuilt", List.of(object("k", "1", entry("a", "Delay", ""))));

    // When
    index.replace("rebuilt", List.of(object("k", "1", entry("a", "Delay", ""))));

    // Then
    assertThat(
            server
                .request("GET", "/_cat/indices/*" + OpenSearchIds.ofTenant("rebuilt") + "*?h=index")
                .lines())
        .singleElement()
        .asString()
        .matches("weir-search-[0-9a-f]{32}-[1-9][0-9]+");
  }

  @Test
  void shouldCreateIndexesInAClusterOfThreeZones() throws Exception {
    String settings =
        """
        {"transient": {"cluster.routing.allocation.awareness.balance": %s,
         "cluster.routing.allocation.awareness.attributes": "zone",
         "cluster.routing.allocation.awareness.force.zone.values": "a,b,c"}}""";
    assertThat(server.request("PUT", "/_cluster/settings", settings.formatted(true)))
        .contains("\"acknowledged\":true");
    try {
      index.write("zones", List.of(object("k", "1", entry("a", "Delay", ""))));
      index.replace("zones", List.of(object("k", "1", entry("b", "Delay", ""))));

      assertThat(find(index, "zones", "delay")).containsExactly("b");
      assertThat(
              server.request(
                  "GET", "/weir-search-" + OpenSearchIds.ofTenant("zones") + "/_settings"))
          .contains("\"auto_expand_replicas\":\"0-2\"");
    } finally {
      server.request(
          "PUT",
          "/_cluster/settings",
          "{\"transient\": {\"cluster.routing.allocation.awareness.*\": null}}");
    }
  }

  @Test
  void shouldSplitRequestsThatAreTooLarge() {
    // Build one object whose JSON is 7 MB, using characters that take three bytes in UTF-8.
    SearchEntry[] entries = new SearchEntry[30];
    Arrays.setAll(entries, i -> entry("e" + i, "Delay", "遅延 ".repeat(16_000)));

    index.write("large", List.of(object("k", "1", entries)));

    assertThat(find(index, "large", "delay")).hasSize(30);
    List<SearchObject> huge = List.of(object("h", "1", entry("h", "Delay", "x ".repeat(600_000))));
    assertThatThrownBy(() -> index.write("large", huge))
        .hasMessageContaining("http.max_content_length");
  }

  @Test
  void shouldNotReportAHealthyServerWithoutAWritableIndex(@TempDir Path data) throws Exception {
    index.verifyIndex("default");
    String settings = "/weir-search-" + OpenSearchIds.ofTenant("default") + "/_settings";
    server.request("PUT", settings, "{\"index.blocks.write\": true}");
    try (TestingWebWarehouse warehouse = new TestingWebWarehouse();
        WebNode web = web(data, warehouse)) {
      SharedIndex shared = web.library().search().shared().orElseThrow();
      while (!shared.state().detail().contains("OpenSearch")) {
        Thread.sleep(20);
      }

      assertThat(shared.state().available()).isFalse();
      assertThat(shared.state().detail()).contains("cluster_block_exception");

      server.request("PUT", settings, "{\"index.blocks.write\": null}");
      awaitServer(web, true);
    }
  }

  @Test
  void shouldReportFailuresWithoutThePassword() {
    SearchConfig unreachable = SearchConfig.parse("http://ada:secret@127.0.0.1:1");
    try (OpenSearchIndex away = new OpenSearchIndex(unreachable, () -> NOW)) {
      assertThatThrownBy(away::product)
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
          .hasMessageStartingWith("OpenSearch at http://127.0.0.1:1 is not responding")
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void shouldFallBackToLocalIndexesWhileOpenSearchIsDown(@TempDir Path data) throws Exception {
    try (TestingWebWarehouse warehouse = new TestingWebWarehouse();
        WebNode one = web(data, warehouse);
        WebNode other = web(data, warehouse)) {
      // Given
      awaitServer(one, true);
      awaitServer(other, true);
      one.content()
          .dashboards()
          .service()
          .put(
              warehouse.ada(),
              "on-time",
              TestingDashboards.onTime("On time"),
              OptionalLong.empty());

      // Then
      assertThat(search(one, warehouse, "time")).first().isEqualTo("on-time");
      assertThat(find(index, "default", "time")).contains("on-time");
      assertThat(search(other, warehouse, "flihgts")).contains("default.flights");

      // When
      assertThat(one.library().search().rebuild(warehouse.ada()).objects()).isEqualTo(3);

      // Then
      assertThat(search(other, warehouse, "time")).first().isEqualTo("on-time");

      // When
      server.kill();

      // Then
      assertThat(search(one, warehouse, "time")).first().isEqualTo("on-time");
      assertThat(search(other, warehouse, "flihgts")).contains("default.flights");
      assertThat(one.library().search().shared().orElseThrow().state().available()).isFalse();

      // When
      one.content().dashboards().service().delete(warehouse.ada(), "on-time");
      server.start();
      awaitServer(one, true);

      // Then
      assertThat(search(one, warehouse, "time")).isEmpty();
      assertThat(find(index, "default", "time")).isEmpty();
    }
  }

  private static WebNode web(Path data, TestingWebWarehouse warehouse) {
    return WebNode.start(
        WebConfig.standard("http://127.0.0.1:7400").withSearch(server.config()),
        warehouse.ports(data));
  }

  private static void awaitServer(WebNode web, boolean available) throws InterruptedException {
    while (web.library().search().shared().orElseThrow().state().available() != available) {
      Thread.sleep(20);
    }
  }

  private static List<String> search(WebNode web, TestingWebWarehouse warehouse, String text) {
    return web.library().search().search(warehouse.ada(), text, 10).stream()
        .map(SearchHit::slug)
        .toList();
  }

  private static List<String> find(SearchIndex where, String tenant, String text) {
    return where.find(tenant, "", text, UnaryOperator.identity()).stream()
        .map(marked -> marked.entry().object())
        .toList();
  }
}
