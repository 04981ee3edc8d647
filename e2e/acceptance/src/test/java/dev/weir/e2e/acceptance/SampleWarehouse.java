package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

/** The acceptance step for the sample data. */
final class SampleWarehouse {
  private static final String PATH = "/api/v1/sample-data";

  private SampleWarehouse() {}

  static void generateAndRemove(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE SCHEMA sample");
    admin.sql("CREATE TABLE sample.sales (mine INTEGER)");

    JsonNode sample = admin.call("PUT", PATH, null);

    assertThat(sample.path("tables"))
        .hasToString("[\"sample_2.products\",\"sample_2.sales\",\"sample_2.stores\"]");
    assertThat(admin.call("PUT", PATH, null)).isEqualTo(sample);
    String dashboard = "/api/v1/dashboards/" + sample.path("dashboard").asText();
    assertThat(admin.call("POST", dashboard + "/charts/sales/data", "{}").at("/rows/0/0").asInt())
        .isEqualTo(17_199);

    String notebook = "/api/v1/notebooks/on-sample";
    admin.call(
        "PUT",
        notebook,
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "Notebook", "metadata": {"name": "on-sample"},
         "spec": {"warehouseRef": {"name": "shop"}, "title": "On sample",
          "cells": [{"name": "stores", "type": "Query", "sql": "FROM sample_2.stores"}]}}""");
    assertThat(admin.send("DELETE", PATH, null).statusCode()).isEqualTo(409);
    assertThat(admin.call("GET", PATH, null)).isEqualTo(sample);
    admin.call("DELETE", notebook, null);

    admin.call("DELETE", PATH, null);

    assertThat(admin.call("GET", "/api/v1/catalog", null).toString()).doesNotContain("sample_2");
    assertThat(admin.sql("SELECT count(mine) FROM sample.sales")).hasToString("[[0]]");
    admin.sql("DROP SCHEMA sample CASCADE");
    for (JsonNode item : admin.call("GET", "/api/v1/trash", null).path("items")) {
      if (item.path("title").asText().startsWith("Sample sales")) {
        admin.call("DELETE", "/api/v1/trash/" + item.path("id").asText(), null);
      }
    }
  }
}
