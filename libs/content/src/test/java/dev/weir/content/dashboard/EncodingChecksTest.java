package dev.weir.content.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.CrossFilter;
import dev.weir.crds.validation.Problem;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class EncodingChecksTest {
  private static final List<ResultColumn> COLUMNS =
      List.of(
          new ResultColumn("day", "DATE", true),
          new ResultColumn("flights", "BIGINT", true),
          new ResultColumn("late_share", "DOUBLE", true));

  @Test
  void shouldAcceptAValidChart() {
    assertThat(
            check(
                new Encoding(
                    "day",
                    List.of("flights"),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    List.of(),
                    List.of())))
        .isEmpty();
  }

  @Test
  void shouldReportEveryMissingColumn() {
    // When
    List<Problem> problems =
        check(
            new Encoding(
                "dya",
                List.of("flights", "late_shre"),
                "series",
                "color",
                "value",
                "size",
                "label",
                "compare",
                List.of("flights", "more"),
                List.of()));

    // Then
    assertThat(problems)
        .extracting(Problem::path)
        .containsExactly(
            "p.encoding.x",
            "p.encoding.y[1]",
            "p.encoding.series",
            "p.encoding.color",
            "p.encoding.value",
            "p.encoding.size",
            "p.encoding.label",
            "p.encoding.compare",
            "p.encoding.values[1]");
    assertThat(problems.get(0).hint()).isEqualTo("did you mean \"day\"?");
    assertThat(problems.get(1).hint()).isEqualTo("did you mean \"late_share\"?");
    assertThat(problems.get(3).hint()).isEqualTo("available columns: day, flights, late_share");
  }

  @Test
  void shouldCheckColumnsOfTablesAndCrossFilters() {
    // Given
    Chart chart =
        new Chart(
            "c",
            null,
            null,
            ChartType.TABLE,
            "q",
            null,
            null,
            null,
            List.of(new ChartColumn("Day", null, null, false)),
            null,
            false,
            false,
            null,
            null,
            new CrossFilter("f", "flight"),
            List.of(),
            null,
            null,
            null,
            List.of(),
            List.of());

    // Then
    assertThat(EncodingChecks.check("p", chart, COLUMNS))
        .extracting(Problem::text)
        .containsExactly(
            "p.columns[0].name: chart \"c\": the query result has no column \"Day\"; "
                + "did you mean \"day\"?",
            "p.crossFilter.field: chart \"c\": the query result has no column "
                + "\"flight\"; did you mean \"flights\"?");
  }

  @Test
  void shouldRejectAMapWithNonNumericCoordinates() {
    // When
    List<Problem> problems =
        check(
            ChartType.POINT_MAP,
            new Encoding(
                "day",
                List.of("flights"),
                null,
                null,
                "late_share",
                "day",
                null,
                null,
                List.of(),
                List.of()));

    // Then
    assertThat(problems)
        .extracting(Problem::text)
        .containsExactly(
            "p.encoding.x: chart \"c\": column \"day\" has unsupported type DATE; "
                + "specify a numeric column",
            "p.encoding.size: chart \"c\": column \"day\" has unsupported type DATE; "
                + "specify a numeric column");
  }

  @Test
  void shouldRejectColorsAndTargetsOfTheWrongType() throws IOException {
    String json =
        """
        {"name": "c", "type": "Gauge", "encoding": {"value": "flights", "compare": "day"},
         "display": {"cellColors": [
           {"column": "late_share", "scale": "Sequential"},
           {"column": "day", "rules": [{"operator": "AtLeast", "value": 1, "color": "Red"}]},
           {"column": "flights", "rules": [{"operator": "Equal", "text": "a", "color": "Red"}]},
           {"column": "gone", "scale": "Diverging"}]}}
        """;
    Chart chart = new ObjectMapper().readValue(json, Chart.class);

    assertThat(EncodingChecks.check("p", chart, COLUMNS))
        .extracting(Problem::path)
        .containsExactly(
            "p.encoding.compare",
            "p.display.cellColors[1].column",
            "p.display.cellColors[2].column",
            "p.display.cellColors[3].column");
  }

  private static List<Problem> check(Encoding encoding) {
    return check(ChartType.LINE, encoding);
  }

  private static List<Problem> check(ChartType type, Encoding encoding) {
    Chart chart =
        new Chart(
            "c", null, null, type, "q", null, null, encoding, List.of(), null, false, false, null,
            null, null, List.of(), null, null, null, List.of(), List.of());
    return EncodingChecks.check("p", chart, COLUMNS);
  }
}
