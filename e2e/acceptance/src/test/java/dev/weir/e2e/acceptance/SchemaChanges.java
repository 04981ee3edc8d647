package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

/** The acceptance step that changes a table's definition, restores it, drops it and undrops it. */
final class SchemaChanges {
  private SchemaChanges() {}

  static void check(AcceptanceRestClient admin) throws Exception {
    admin.sql("CREATE NAMESPACE depot");
    admin.sql("CREATE TABLE depot.stock (item INTEGER, amount INTEGER DEFAULT 1)");
    admin.sql("INSERT INTO depot.stock (item) VALUES (1), (1), (2)");
    admin.sql("ALTER TABLE depot.stock ADD COLUMN state VARCHAR NOT NULL DEFAULT 'new'");
    admin.sql("ALTER TABLE depot.stock ALTER COLUMN item TYPE BIGINT");
    admin.sql("CREATE MACRO depot.scaled(n) AS TABLE SELECT n + 0 * count(*) FROM depot.stock");
    assertThat(admin.sql("FROM depot.scaled(7)")).hasToString("[[7]]");
    admin.sql("DROP MACRO depot.scaled");
    admin.sql("CREATE TABLE depot.events (body JSONB, span INTERVAL)");
    admin.sql("INSERT INTO depot.events VALUES ('{\"n\":1}', '10 days'), ('{}', '2 days')");
    assertThat(admin.sql("SELECT body.n::INT FROM depot.events WHERE span > '9 days'"))
        .hasToString("[[1]]");
    admin.sql("DROP TABLE depot.events PURGE");
    checkSequence(admin);
    admin.sql("ALTER TABLE depot.stock ALTER COLUMN amount SET NOT NULL");
    admin.sql("COMMENT ON TABLE depot.stock IS 'Items in the depot'");
    admin.sql("INSERT INTO depot.stock (item) VALUES (5000000000)");
    String totals =
        "SELECT count(*), sum(amount)::INTEGER, min(state), max(item)::VARCHAR FROM depot.stock";
    String expected = "[[4,4,\"new\",\"5000000000\"]]";
    assertThat(admin.sql(totals)).hasToString(expected);

    JsonNode snapshots = admin.sql("SHOW SNAPSHOTS FROM depot.stock");
    admin.sql("DELETE FROM depot.stock WHERE item = 1");
    admin.sql(
        "RESTORE TABLE depot.stock TO VERSION "
            + snapshots.get(snapshots.size() - 1).get(0).asText());
    assertThat(admin.sql(totals)).hasToString(expected);

    admin.sql("CREATE VIEW depot.items AS SELECT item FROM depot.stock");
    admin.sql("DROP TABLE depot.stock CASCADE");
    assertThat(admin.sql("SHOW TABLES FROM depot")).isEmpty();
    admin.sql("UNDROP TABLE depot.stock");
    assertThat(admin.sql(totals)).hasToString(expected);

    admin.sql("DROP NAMESPACE depot CASCADE");
    admin.sql("PURGE TABLE depot.stock");
    assertThat(admin.sql("SHOW DROPPED TABLES FROM depot")).isEmpty();
  }

  /** The INSERT runs on a compute node, and the queries with sequence functions in the gateway. */
  private static void checkSequence(AcceptanceRestClient admin) throws Exception {
    admin.sql("CREATE SEQUENCE depot.ids START 10");
    admin.sql("CREATE TABLE depot.labels (id INTEGER DEFAULT nextval('depot.ids'), item BIGINT)");
    admin.sql("INSERT INTO depot.labels (item) SELECT item FROM depot.stock");
    admin.sql("SELECT setval('depot.ids', 2 * max(id)) FROM depot.labels");
    assertThat(admin.sql("SELECT nextval('depot.ids')")).hasToString("[[25]]");
    admin.sql("DROP TABLE depot.labels PURGE");
  }
}
