package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

/** The acceptance step in which a Table resource is renamed, and the operator keeps its rows. */
final class ResourceOwners {
  private static final String TABLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata: {name: %s}
      spec:
        warehouseRef: {name: shop}
        tableName: accruals
        deletionPolicy: Delete
        columns: [{name: id, type: BIGINT}]
      """;

  private ResourceOwners() {}

  static void handOver(AcceptanceSuite suite, PodTarget pods) throws Exception {
    NamespaceMember owner = new NamespaceMember(PodTarget.NAMESPACE, pods.kubectl(), suite.folder);
    owner.apply(TABLE.formatted("accruals-old"));
    owner.await("Table", "accruals-old", "AsSpecified");
    suite.admin.sql("INSERT INTO accruals VALUES (1), (2), (3)");

    owner.apply(TABLE.formatted("accruals-new"));
    owner.await("Table", "accruals-new", "AlreadyOwned");
    owner.delete("Table", "accruals-old");
    owner.await("Table", "accruals-new", "AsSpecified");

    assertThat(suite.admin.sql("SELECT count(*) FROM accruals")).hasToString("[[3]]");
    owner.delete("Table", "accruals-new");
  }
}
