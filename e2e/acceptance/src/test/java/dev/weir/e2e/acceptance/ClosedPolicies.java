package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;

/** The acceptance step that checks that no rename, rebuild or time travel sheds a policy. */
final class ClosedPolicies {
  private static final String ROLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: WarehouseRole
      metadata: { name: nurses, namespace: default }
      spec:
        warehouseRef: { name: shop }
        members: [nuno]
        grants:
          - { object: ward, privileges: [Select, Create] }
          - { object: clinic.visits, privileges: [Select, Alter], rowFilter: id < 2, columnMasks: { %s: "'*'" } }
      """;

  private ClosedPolicies() {}

  static void check(AcceptanceSuite suite) throws Exception {
    AcceptanceTarget target = suite.target;
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE USER nuno");
    admin.sql("CREATE NAMESPACE clinic");
    admin.sql("CREATE NAMESPACE ward");
    admin.sql("CREATE TABLE clinic.visits AS FROM (VALUES (1, 'a'), (2, 'b')) v(id, tel)");
    applyRole(suite, "tel");
    String token =
        target
            .cli()
            .and("token", "--user", "nuno")
            .run("create a token")
            .lines()
            .filter(line -> line.startsWith("weir_"))
            .findFirst()
            .orElseThrow();
    try (AcceptanceRestClient nurse = AcceptanceRestClient.at(target.web(), token)) {
      String first = nurse.submit("FROM clinic.visits");
      assertThat(nurse.rows(first)).hasToString("[[1,\"*\"]]");
      String old =
          "FROM clinic.visits AT (VERSION => "
              + nurse.stats(first).at("/tables/0/snapshotId").asText()
              + ")";
      assertThat(nurse.sql("EXPLAIN FROM clinic.visits").toString()).doesNotContain("files=");
      assertThatThrownBy(() -> nurse.sql("ALTER TABLE clinic.visits RENAME TO ward.mine"))
          .hasMessageContaining("PERMISSION_DENIED");

      admin.sql("ALTER TABLE clinic.visits RENAME COLUMN tel TO tel_old");
      admin.sql("ALTER TABLE clinic.visits ADD COLUMN tel VARCHAR");
      assertThat(nurse.sql("FROM clinic.visits")).hasToString("[[1,\"*\",\"*\"]]");
      assertThat(nurse.sql(old)).hasToString("[[1,\"*\"]]");

      rebuild(target, admin);
      assertThatThrownBy(() -> nurse.sql("FROM clinic.visits")).hasMessageContaining("is closed");
      applyRole(suite, "phone");
      assertThat(nurse.sql(old)).hasToString("[[1]]");
      admin.sql("ALTER TABLE clinic.visits RENAME TO ward.visits");
      assertThat(nurse.sql("FROM ward.visits")).hasToString("[[1,\"*\"]]");
    }
    admin.sql("DROP NAMESPACE ward CASCADE");
    admin.sql("DROP NAMESPACE clinic");
  }

  private static void rebuild(AcceptanceTarget target, AcceptanceRestClient admin)
      throws Exception {
    String id =
        admin.submit(
            "CREATE OR REPLACE TABLE clinic.visits AS SELECT id, tel_old AS phone FROM clinic.visits");
    admin.rows(id);
    assertThat(admin.call("GET", "/api/v1/queries/" + id, null).path("warnings").toString())
        .contains("clinic.visits is closed to the role nurses");
    Eventually.holds(
        () ->
            assertThat(target.get("WarehouseRole", "nurses").path("status").toString())
                .contains("TableClosed", "the masked column tel"));
  }

  private static void applyRole(AcceptanceSuite suite, String maskedColumn) throws Exception {
    suite.target.apply(
        Files.writeString(suite.folder.resolve("nurses.yaml"), ROLE.formatted(maskedColumn)));
  }
}
