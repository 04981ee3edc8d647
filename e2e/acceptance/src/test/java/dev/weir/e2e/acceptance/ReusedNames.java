package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The acceptance step that checks that a report ignores a notebook that takes over a name. */
final class ReusedNames {

  private static final String NOTEBOOK_PATH = "/api/v1/notebooks/reused";
  private static final String REPORT_PATH = "/api/v1/reports/reused";
  private static final String NOTEBOOK =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Notebook", "metadata": {"name": "reused"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Notes", "visibility": "Private",
        "cells": [{"name": "note", "type": "Query", "sql": "SELECT '%s' AS note"}]}}
      """;
  private static final String REPORT =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Report", "metadata": {"name": "reused"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "For the partner", "suspend": true,
        "schedule": {"cron": "0 7 1 1 *"}, "format": "Csv",
        "content": {"notebookRef": {"name": "reused"}, "chart": "note"},
        "recipients": [{"bucket": {"prefix": "reports/reused"}}]}}
      """;

  private ReusedNames() {}

  static void check(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.call("PUT", NOTEBOOK_PATH, NOTEBOOK.formatted("agreed"));
    admin.call("PUT", REPORT_PATH, REPORT);

    JsonNode item =
        admin.call("POST", "/api/v1/trash", "{\"kind\": \"notebook\", \"slug\": \"reused\"}");
    admin.call("PUT", NOTEBOOK_PATH, NOTEBOOK.formatted("confidential"));

    assertThat(item.path("warning").asText()).contains("For the partner");
    JsonNode failed = run(suite);
    assertThat(failed.path("sent").asInt()).isZero();
    assertThat(failed.path("message").asText()).contains("is in the trash");

    admin.call("POST", "/api/v1/trash/" + item.path("id").asText() + "/restore", null);

    assertThat(run(suite).path("sent").asInt()).isOne();
    assertThat(admin.download(REPORT_PATH + "/file")).asString().contains("agreed");
    for (String path : List.of(REPORT_PATH, NOTEBOOK_PATH, NOTEBOOK_PATH + "-restored")) {
      assertThat(admin.send("DELETE", path, null).statusCode()).isEqualTo(204);
    }
  }

  private static JsonNode run(AcceptanceSuite suite) throws Exception {
    suite.awaitJob(suite.admin.call("POST", REPORT_PATH + "/run", "{}"));
    return suite.admin.call("GET", REPORT_PATH, null).at("/runs/0");
  }
}
