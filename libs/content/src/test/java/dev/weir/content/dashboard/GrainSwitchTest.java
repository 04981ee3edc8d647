package dev.weir.content.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.query.Grain;
import dev.weir.crds.query.StructuredQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrainSwitchTest {
  @ParameterizedTest
  @CsvSource({
    "1, YEAR, MONTH, 1",
    "12, MONTH, QUARTER, 4",
    "12, MONTH, YEAR, 1",
    "12, MONTH, WEEK, 52",
    "4, QUARTER, DAY, 364",
    "365, DAY, MONTH, 12",
    "52, WEEK, QUARTER, 4",
    "7, DAY, HOUR, 168",
    "14, DAY, WEEK, 2",
    "3, MONTH, WEEK, 0",
    "7, DAY, MONTH, 0",
    "12, MONTH, HOUR, 0"
  })
  void shouldRetainTheDistanceOfAComparison(int periods, Grain from, Grain to, int expected) {
    assertThat(GrainSwitch.lookBack(periods, from, to).orElse(0)).isEqualTo(expected);
  }

  @Test
  void shouldSwitchOnlyASinglePeriodAndRetainTheWindowOfAnAverage() throws Exception {
    String text =
        """
        {"table": "t", "dimensions": [{"field": "d", "grain": "%s"}, {"field": "e", "grain": "%s"}],
         "measures": [{"aggregate": "Count", "calculation": "Change", "periods": %d},
                      {"aggregate": "Count", "calculation": "MovingAverage", "periods": 12}]}
        """;
    StructuredQuery twoPeriods = parse(text.formatted("Month", "Year", 12));

    assertThat(GrainSwitch.apply(parse(text.formatted("Month", "Weekday", 12)), Grain.QUARTER))
        .isEqualTo(parse(text.formatted("Quarter", "Weekday", 4)));
    assertThat(GrainSwitch.apply(twoPeriods, Grain.QUARTER)).isEqualTo(twoPeriods);
  }

  private static StructuredQuery parse(String json) throws Exception {
    return JsonMappers.STRICT.readValue(json, StructuredQuery.class);
  }
}
