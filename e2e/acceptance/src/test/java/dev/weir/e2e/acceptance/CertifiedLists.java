package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The acceptance step for certified marks and lists, which follow the IDs of their objects. */
final class CertifiedLists {
  private static final String MARKS = "/api/v1/certifications";
  private static final String NOTEBOOK =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Notebook", "metadata": {"name": "%s", "annotations": {%s}},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "%1$s", "visibility": "Everyone",
        "cells": [{"name": "main", "type": "Query", "sql": "SELECT %d"}]}}""";
  private static final String DECLARATION =
      "\"weir.dev/certified\": \"true\", \"weir.dev/certified-note\": \"Audited\"";

  private final AcceptanceRestClient admin;
  private final AcceptanceRestClient user;

  private CertifiedLists(AcceptanceRestClient admin, AcceptanceRestClient user) {
    this.admin = admin;
    this.user = user;
  }

  static void run(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE USER curator");
    suite.admin.sql("CREATE TABLE ledger_a (id INTEGER)");
    String token =
        suite
            .admin
            .call("POST", "/api/v1/tokens", "{\"user\": \"curator\"}")
            .path("token")
            .asText();
    try (AcceptanceRestClient user = AcceptanceRestClient.at(suite.target.web(), token)) {
      CertifiedLists step = new CertifiedLists(suite.admin, user);
      step.certify();
      step.followIds(step.shareList());
      step.declare(suite);
    }
    suite.admin.sql("DROP USER curator");
  }

  private void certify() throws Exception {
    save("almanac-a", "", 1);
    save("almanac-b", "", 1);
    assertThat(user.send("PUT", MARKS + "/notebook/almanac-b", "{}").statusCode()).isEqualTo(403);
    admin.call("PUT", MARKS + "/notebook/almanac-b", "{\"note\": \"Checked\"}");
    admin.call("PUT", MARKS + "/table/default.ledger_a", "{}");

    assertThat(slugs(user, MARKS)).containsExactly("almanac-b");
    Eventually.holds(
        () ->
            assertThat(slugs(user, "/api/v1/search?q=almanac"))
                .startsWith("almanac-b", "almanac-a"));
    assertThat(user.call("GET", MARKS, null).at("/0/changed").asBoolean()).isFalse();
    save("almanac-b", "", 2);
    assertThat(user.call("GET", MARKS, null).at("/0/changed").asBoolean()).isTrue();
  }

  private String shareList() throws Exception {
    String list =
        "/api/v1/lists/"
            + admin.call("POST", "/api/v1/lists", "{\"title\": \"Closing\"}").path("id").asText();
    for (String item :
        List.of("notebook/almanac-a", "table/default.ledger_a", "notebook/almanac-b")) {
      admin.call("PUT", list + "/items/" + item, null);
    }
    assertThat(user.send("GET", list, null).statusCode()).isEqualTo(404);
    admin.call(
        "PUT",
        list + "/sharing",
        "{\"visibility\": \"Private\", \"grants\": [{\"user\": \"curator\", \"editor\": true}]}");
    assertThat(
            admin
                .call("GET", "/api/v1/audit?action=share&object=Closing", null)
                .at("/entries/0/object")
                .asText())
        .isEqualTo("List Closing: user curator can edit");

    user.call("PUT", list + "/items/notebook/almanac-b/position", "{\"position\": 0}");

    assertThat(slugs(user, list)).containsExactly("almanac-b", "almanac-a");
    assertThat(slugs(admin, list)).containsExactly("almanac-b", "default.ledger_a", "almanac-a");
    assertThat(user.send("DELETE", list, null).statusCode()).isEqualTo(403);
    return list;
  }

  private void followIds(String list) throws Exception {
    admin.sql("ALTER TABLE ledger_a RENAME TO ledger_b");
    admin.sql("CREATE TABLE ledger_a (id INTEGER)");
    String trashed =
        user.call("POST", "/api/v1/trash", "{\"kind\": \"notebook\", \"slug\": \"almanac-b\"}")
            .path("id")
            .asText();
    save("almanac-b", DECLARATION, 3);
    assertThat(slugs(admin, MARKS)).containsExactly("default.ledger_b");
    assertThat(slugs(admin, list)).containsExactly("default.ledger_b", "almanac-a");

    String restored =
        user.call("POST", "/api/v1/trash/" + trashed + "/restore", null).path("slug").asText();
    admin.sql("DROP TABLE ledger_b");
    assertThat(slugs(admin, MARKS)).containsExactly(restored);
    assertThat(slugs(admin, list)).containsExactly(restored, "almanac-a");
    assertThat(admin.call("GET", list, null).path("hiddenItems").asInt()).isOne();
    assertThat(admin.call("DELETE", list + "/hidden-items", null).path("hiddenItems").asInt())
        .isZero();

    admin.call("DELETE", list, null);
    admin.sql("DROP TABLE ledger_a");
    for (String slug : List.of("almanac-a", "almanac-b", restored)) {
      admin.call("DELETE", "/api/v1/notebooks/" + slug, null);
    }
  }

  /** Only the annotations change between the two versions of the resource. */
  private void declare(AcceptanceSuite suite) throws Exception {
    String forged =
        NOTEBOOK.formatted("forged", DECLARATION + ", \"weir.dev/managed-by\": \"resource\"", 1);
    assertThat(user.send("PUT", "/api/v1/notebooks/forged", forged).statusCode()).isEqualTo(403);

    Path file = suite.folder.resolve("certified.yaml");
    suite.target.apply(Files.writeString(file, NOTEBOOK.formatted("almanac", DECLARATION, 1)));
    Eventually.holds(
        () ->
            assertThat(user.call("GET", MARKS, null).at("/0/note").asText()).isEqualTo("Audited"));
    String slug = slugs(user, MARKS).getFirst();
    assertThat(admin.send("DELETE", MARKS + "/notebook/" + slug, null).statusCode()).isEqualTo(400);
    suite.target.apply(Files.writeString(file, NOTEBOOK.formatted("almanac", "", 1)));
    Eventually.holds(() -> assertThat(slugs(user, MARKS)).isEmpty());
  }

  private void save(String name, String annotations, int value) throws Exception {
    user.call("PUT", "/api/v1/notebooks/" + name, NOTEBOOK.formatted(name, annotations, value));
  }

  private static List<String> slugs(AcceptanceRestClient client, String path) throws Exception {
    return client.call("GET", path, null).findValuesAsText("slug");
  }
}
