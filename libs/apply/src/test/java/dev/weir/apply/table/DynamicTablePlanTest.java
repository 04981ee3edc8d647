package dev.weir.apply.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.yaml.ResourceParser;
import org.junit.jupiter.api.Test;

class DynamicTablePlanTest {
  private static final String SPEC =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata: { name: totals }
      spec:
        warehouseRef: { name: w }
        dynamic:
          targetLag: 2m
          query: |
            -- One row.
            SELECT count(*) AS n FROM orders;
      """;

  private static final String STORED =
      """
      {"kind":"TABLE","columns":[{"name":"n","type":"BIGINT"}],
       "properties":{"write.target-file-size-bytes":"500000000","weir.row-group-rows":"122880",
        "history.expire.max-snapshot-age-ms":"604800000","history.expire.min-snapshots-to-keep":"10",
        "weir.managed":"resource"},
       "dynamic":{"query":"SELECT count(*) AS n FROM orders","targetLagSeconds":120,"suspended":false,
        "state":"FAILED","lagSeconds":130.5,"error":"VALUE_ERROR: overflow"}}
      """;

  private static TablePlan plan(String spec, String stored) throws JsonProcessingException {
    return TablePlan.of(
        ResourceParser.parseOne(Table.class, "t.yaml", spec), new ObjectMapper().readTree(stored));
  }

  @Test
  void shouldChangeOnlyTheScheduleIfTheQueryIsTheSame() throws JsonProcessingException {
    assertThat(plan(SPEC, STORED).statements()).isEmpty();
    assertThat(plan(SPEC.replace("2m", "5 seconds\n    suspend: true"), STORED).statements())
        .containsExactly(
            "ALTER DYNAMIC TABLE \"default\".\"totals\" SET TARGET_LAG = '5 seconds' CLUSTER = ''",
            "ALTER DYNAMIC TABLE \"default\".\"totals\" SUSPEND");
  }

  @Test
  void shouldReplaceADynamicTableButNeverAnOrdinaryTable() throws JsonProcessingException {
    assertThat(plan(SPEC.replace("orders", "visits"), STORED).statements())
        .singleElement()
        .asString()
        .startsWith("CREATE OR REPLACE DYNAMIC TABLE")
        .endsWith("AS SELECT count(*) AS n FROM visits");

    TablePlan ordinary = plan(SPEC, STORED.replace("\"dynamic\"", "\"other\""));
    assertThat(ordinary.statements()).isEmpty();
    assertThat(ordinary.problems()).singleElement().asString().contains("an ordinary table");
  }

  @Test
  void shouldReportTheLagAndTheFailure() throws JsonProcessingException {
    ApplyOutcome<TableStatus> outcome =
        DynamicTablePlan.describe(
            ApplyOutcome.asSpecified(null, "1 row"), new ObjectMapper().readTree(STORED));

    assertThat(outcome.message())
        .startsWith("1 row; lag 130 s of 120 s; the refresh fails: VALUE_ERROR: ")
        .doesNotContain("overflow");
    assertThat(outcome.health().error())
        .contains("VALUE_ERROR", "SHOW DYNAMIC TABLES")
        .doesNotContain("overflow");
  }
}
