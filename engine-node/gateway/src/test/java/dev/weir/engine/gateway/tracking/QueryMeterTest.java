package dev.weir.engine.gateway.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.RunTotals;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.expressions.Expressions;
import org.junit.jupiter.api.Test;

class QueryMeterTest {
  private static final RelationKey T =
      new RelationKey(RelationName.of(List.of("t"), "default"), Pin.NOW);

  private final QueryMeter meter = new QueryMeter();

  private static DataFile file(long rows) {
    return DataFiles.builder(PartitionSpec.unpartitioned())
        .withPath("file:///f" + rows + ".parquet")
        .withFileSizeInBytes(10)
        .withRecordCount(rows)
        .build();
  }

  @Test
  void shouldEstimateRowsReadFromProgressOverSelectedFiles() throws Exception {
    // Given a plan that reads two of three files
    PlannedTable table =
        new PlannedTable(
            List.of(file(600), file(400)), Expressions.alwaysTrue(), 3, 5_000, 30, Map.of());
    meter.plan(
        PlanTotals.of(
            new StatementPlan(new Resolution(Map.of(), Pin.NOW), Map.of(T, table), Map.of())));

    // Then check the estimate of rows read while progress is unknown
    meter.watch(() -> -1);
    assertThat(meter.stats().rowsRead()).isZero();
    assertThat(meter.stats().percent()).isEqualTo(-1);

    // And check the estimate when the query is 25% complete
    meter.watch(() -> 25);
    assertThat(meter.stats().rowsRead()).isEqualTo(250);
    assertThat(meter.stats().rowsTotal()).isEqualTo(5_000);
    meter.watch(() -> 101);
    assertThat(meter.stats().rowsRead()).isEqualTo(1_000);

    // And after the query has finished, DuckDB's actual count replaces the estimate
    meter.profile(
        RunTotals.of(
            new RunProfile(new ObjectMapper().readTree("{\"query\":{\"total_rows_scanned\":900}}")),
            77,
            5));
    assertThat(meter.stats().rowsRead()).isEqualTo(900);
    meter.watch(null);
    meter.percent(100);
    assertThat(meter.stats().rowsRead()).isEqualTo(900);
    assertThat(meter.stats().bytesRead()).isEqualTo(77);
    assertThat(meter.stats().bytesFetched()).isEqualTo(5);
  }
}
