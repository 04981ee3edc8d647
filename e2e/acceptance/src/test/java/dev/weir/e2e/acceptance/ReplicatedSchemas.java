package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.operator.runtime.Eventually;
import java.nio.file.Path;

/** The acceptance step for replicating a PostgreSQL schema through a Stream resource. */
final class ReplicatedSchemas {
  private static final String MEMBERS =
      "SELECT COLUMNS(*)::VARCHAR FROM club_copy.members ORDER BY ALL";

  private ReplicatedSchemas() {}

  static void verify(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    ForeignSystems foreign = suite.target.foreignSystems();
    foreign.runInPostgres(
        """
        CREATE SCHEMA club;
        CREATE TABLE club.users (id int PRIMARY KEY, password text, credit numeric);
        CREATE TABLE club.fees (id int PRIMARY KEY, amount numeric);
        CREATE TABLE club.scratch (id int PRIMARY KEY);
        INSERT INTO club.users VALUES (1, 'hash', 0.1)""");
    foreign.connectPostgres(admin, "club_db");
    Path stream = suite.resource("replica.yaml");
    suite.target.apply(stream);

    assertThat(suite.target.get("stream", "club").at("/status/tables").findValuesAsText("target"))
        .containsExactly("club_copy.fees", "club_copy.members");
    assertThat(admin.sql(MEMBERS)).hasToString("[[\"1\",\"0.10\"]]");
    assertThatThrownBy(() -> admin.sql("UPDATE club_copy.members SET credit = 9"))
        .hasMessageContaining("is a replica");

    foreign.runInPostgres(
        "UPDATE club.users SET credit = 0; INSERT INTO club.fees VALUES (1, 0.1), (2, 0.2), (3, -0.3)");

    Eventually.holds(() -> assertThat(admin.sql(MEMBERS)).hasToString("[[\"1\",\"0.00\"]]"));
    // One transaction changed both tables, so the second needs no wait.
    assertThat(admin.sql("SELECT sum(amount) = 0 FROM club_copy.fees")).hasToString("[[true]]");
    assertThat(admin.call("GET", "/api/v1/streams", null).findValuesAsText("managedBy"))
        .anyMatch(resource -> resource.endsWith("/club"));
    Eventually.holds(
        () ->
            assertThat(
                    admin
                        .call("GET", "/api/v1/catalog/club_copy/members/lineage", null)
                        .at("/from/0/source")
                        .asText())
                .isEqualTo("club_db.club.users"));

    admin.call("DELETE", "/api/v1/resources/Stream/club", null);
    Eventually.holds(() -> assertThat(admin.sql("SHOW STREAMS LIKE 'club'")).isEmpty());
    admin.sql("DELETE FROM club_copy.members");
    admin.sql("DROP NAMESPACE club_copy CASCADE");
    admin.sql("DROP CONNECTION club_db");
  }
}
