package dev.weir.e2e.acceptance;

import static dev.weir.contracts.testing.TestingLogicalPostgres.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingLogicalPostgres;
import java.nio.file.Path;
import java.util.Map;

/** The acceptance step for queries in an external database's own dialect. */
final class NativeQuerySteps {
  private static final String TOTAL =
      "native_query('crm', $$SELECT sum(id) / 2 AS half FROM items$$)";
  private static final String RESOURCE =
      """
     {"apiVersion": "weir.dev/v1alpha1", "kind": "%s", "metadata": {"name": "native-query"},
      "spec": {"warehouseRef": {"name": "local"}, "title": "Native query", %s}}""";

  /** The fixture's own user has too many privileges for native queries. */
  private static final String READER = "crm_reader";

  private NativeQuerySteps() {}

  static void run(AcceptanceRestClient admin, Path folder) throws Exception {
    try (TestingLogicalPostgres postgres = new TestingLogicalPostgres(folder, Map.of())) {
      postgres.runAsSuperuser(
          "CREATE TABLE items AS SELECT 7 AS id; GRANT SELECT ON items TO PUBLIC;"
              + " CREATE ROLE %s LOGIN PASSWORD '%s'".formatted(READER, PASSWORD));
      admin.call(
          "PUT",
          "/api/v1/connections/crm",
          """
          {"settings": {"type": "PostgreSQL", "host": "127.0.0.1", "port": %d,
            "database": "postgres", "requireTls": false}, "username": "%s", "password": "%s"}"""
              .formatted(postgres.port(), READER, PASSWORD));
      query(admin);
      admin.call("DELETE", "/api/v1/connections/crm", null);
    }
  }

  private static void query(AcceptanceRestClient admin) throws Exception {
    assertThat(admin.sql("SELECT id, half FROM crm.public.items JOIN " + TOTAL + " ON half < id"))
        .hasToString("[[7,3]]");

    String dashboard = "/api/v1/dashboards/native-query";
    admin.call(
        "PUT",
        dashboard,
        RESOURCE.formatted(
            "Dashboard",
            """
      "charts": [{"name": "half", "title": "Half", "type": "Table", "sql": "FROM %s"}]"""
                .formatted(TOTAL)));
    assertThat(admin.call("POST", dashboard + "/charts/half/data", "{}").path("rows"))
        .hasToString("[[3]]");
    admin.call("DELETE", dashboard, null);

    String notebook = "/api/v1/notebooks/native-query";
    String cells =
        RESOURCE.formatted(
            "Notebook",
            """
      "cells": [{"name": "half", "type": "Query", "sql": "FROM %s"}]"""
                .formatted(TOTAL));
    admin.call("PUT", notebook, cells);
    String query = admin.call("POST", notebook + "/cells/half/run", cells).at("/query/id").asText();
    assertThat(admin.rows(query)).hasToString("[[3]]");
    admin.call("DELETE", notebook, null);
  }
}
