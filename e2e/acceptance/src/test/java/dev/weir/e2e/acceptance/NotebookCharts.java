package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.util.List;

/** The acceptance step for a template whose chart aggregates more rows than its cell displays. */
final class NotebookCharts {
  private static final String NOTEBOOK_PATH = "/api/v1/notebooks/summarized";
  private static final String CHART_PATH = NOTEBOOK_PATH + "/cells/sums";
  private static final String REPORT_PATH = "/api/v1/reports/summarized";
  private static final String NOTEBOOK =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Notebook", "metadata": {"name": "summarized"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Sums", "template": true,
        "parameters": [{"name": "below", "type": "Number", "default": "%d"}],
        "cells": [
         {"name": "all-numbers", "type": "Query", "sql": "SELECT n FROM range(10000) t(n)"},
         {"name": "some", "type": "Query",
          "sql": "SELECT n, n %% 2 AS odd FROM all_numbers WHERE n < $below; -- not all"},
         {"name": "sums", "type": "Chart", "chart": {"query": "some", "type": "Table",
          "structuredQuery": {"dimensions": [{"field": "odd"}], "totals": {},
           "measures": [{"aggregate": "Count"}, {"aggregate": "Max", "field": "n"}]}}}]}}
      """;
  private static final String REPORT =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Report", "metadata": {"name": "summarized"},
       "spec": {"warehouseRef": {"name": "shop"}, "title": "Sums", "suspend": true,
        "schedule": {"cron": "0 7 1 1 *"}, "format": "Csv",
        "content": {"notebookRef": {"name": "summarized"}, "chart": "sums",
         "filters": {"below": "7000"}},
        "recipients": [{"bucket": {"prefix": "reports/summarized"}}]}}
      """;

  private NotebookCharts() {}

  static void check(AcceptanceRestClient admin) throws Exception {
    admin.call("PUT", NOTEBOOK_PATH, NOTEBOOK.formatted(5000));
    admin.call("PUT", REPORT_PATH, REPORT);
    admin.call("POST", REPORT_PATH + "/run", "{}");
    assertThat(admin.call("GET", "/api/v1/notebooks?templates=true", null).findValuesAsText("slug"))
        .containsExactly("summarized");

    JsonNode started = admin.call("POST", CHART_PATH + "/run", NOTEBOOK.formatted(5000));
    assertThat(admin.rows(started.at("/query/id").asText()).toString())
        .contains("[0,2500,4998,", "[1,2500,4999,", "[null,5000,4999,");
    awaitStored(admin, "[null,5000,4999,");

    admin.call("POST", CHART_PATH + "/run?background=true", NOTEBOOK.formatted(6000));
    awaitStored(admin, "[null,6000,5999,");

    Eventually.holds(
        () -> assertThat(admin.call("GET", REPORT_PATH, null).at("/runs/0/sent").asInt()).isOne());
    assertThat(admin.download(REPORT_PATH + "/file")).asString().contains("Total,7000,6999");

    String undefined = NOTEBOOK.formatted(1).replace("$below", "$above");
    assertThat(admin.send("POST", CHART_PATH + "/run", undefined).body())
        .asString()
        .contains("The notebook has no parameter $above.");
    for (String path : List.of(REPORT_PATH, NOTEBOOK_PATH)) {
      assertThat(admin.send("DELETE", path, null).statusCode()).isEqualTo(204);
    }
  }

  private static void awaitStored(AcceptanceRestClient admin, String row) throws Exception {
    Eventually.holds(
        () ->
            assertThat(admin.download(NOTEBOOK_PATH + "/results?cell=sums"))
                .asString()
                .contains(row));
  }
}
