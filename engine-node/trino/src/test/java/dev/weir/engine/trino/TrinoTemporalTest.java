package dev.weir.engine.trino;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.types.TimeScale;
import java.time.Instant;
import java.util.List;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrinoTemporalTest {
  @ParameterizedTest
  @CsvSource({
    "1969-12-31 23:59:59.999999000000, 1969-12-31T23:59:59.999999",
    "-0001-01-01 00:00:00 -02:00, -0001-01-01T02:00",
    "2026-07-01 12:00:00.000 Europe/Berlin, 2026-07-01T10:00"
  })
  void shouldConvertTimestampsToUtc(String text, String utc) {
    assertThat(TimeScale.MICROS.timestamp(TrinoTemporal.timestamp(text, TimeScale.MICROS)))
        .hasToString(utc);
  }

  @ParameterizedTest
  @CsvSource({
    "date, DATE '+10000-01-01'",
    "timestamp, TIMESTAMP '+10000-01-01 00:00:00.000000'",
    "timestamptz, TIMESTAMP '+10000-01-01 00:00:00.000000 UTC'"
  })
  void shouldFilterByAFiveDigitYear(String type, String literal) {
    Caller caller = TestingCallers.user("default", "ada", "Ada");
    QueryRequest request = QueryRequest.of(caller, "TABLE ticks", Origin.of(Origin.Kind.DASHBOARD));
    TrinoFilters filters =
        new TrinoFilters(new QueryContext("q", request, Instant.EPOCH, Instant.EPOCH));
    Schema schema =
        new Schema(Types.NestedField.optional(1, "seen", Types.fromPrimitiveString(type)));
    ResolvedTable table =
        new ResolvedTable(new RelationName("default", "ticks"), null, Pin.NOW, null, schema, null);
    TableFilter filter =
        new TableFilter("ticks", "seen", TableFilter.Operator.LT, List.of("10000-01-01"));

    assertThat(filters.predicate(table, List.of(filter))).endsWith(" < " + literal + ")");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-01-01 00:00:00.0000001", "2026-10-25 02:30:00 Europe/Berlin"})
  void shouldRefuseAnInexactTimestamp(String text) {
    assertThatThrownBy(() -> TrinoTemporal.timestamp(text, TimeScale.MICROS))
        .isInstanceOf(ArithmeticException.class);
  }
}
