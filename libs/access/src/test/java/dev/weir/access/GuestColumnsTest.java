package dev.weir.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.testing.TestingCallers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuestColumnsTest {
  private static final Caller GUEST =
      TestingCallers.user("default", Caller.ROLE_PREFIX + "payers", "Guest", "payers");

  private final ObjectNode chart = JsonNodeFactory.instance.objectNode();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Price($)",
        "Speed(km/h)",
        "Temp[°C]",
        "Net (EUR)",
        "No. of item(s) sold",
        "2026-01_sum(fee)",
        "count_star()",
        "count(DISTINCT fee)"
      })
  void shouldRetainTheNameOfAField(String name) {
    assertThat(shown("SELECT * FROM tariffs", name)).containsExactly(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sum(tariffs.fee)",
        "-(tariffs.fee)",
        "tariffs.l[1]",
        "tariffs['fee']",
        "to_json(tariffs)",
        "CAST(tariffs AS VARCHAR)",
        "EXISTS(SELECT * FROM other)",
        "(SELECT fee FROM other)",
        "count() OVER (ORDER BY tariffs.fee)"
      })
  void shouldReplaceANameThatShowsATable(String name) {
    assertThat(shown("SELECT " + name + " FROM tariffs", name)).containsExactly("Expression 1");
  }

  @Test
  void shouldRetainAColumnThatIsQuotedInAnotherCase() {
    assertThat(shown("SELECT \"size(w, h)\" FROM tariffs", "Size(W, H)"))
        .containsExactly("Size(W, H)");
  }

  @Test
  void shouldNotReuseAnAliasAsALabel() {
    chart.putObject("encoding").put("x", "(fee + 1)");
    chart.putObject("crossFilter").put("field", "(fee + 1)");

    assertThat(shown("SELECT 1 AS \"Expression 1\", fee + 1 FROM t", "Expression 1", "(fee + 1)"))
        .containsExactly("Expression 1", "Expression 2");
    assertThat(chart.at("/encoding/x").asText()).isEqualTo("Expression 2");
    assertThat(chart.at("/crossFilter/field").asText()).isEqualTo("Expression 2");
  }

  private List<String> shown(String sql, String... names) {
    List<ResultColumn> columns =
        Stream.of(names).map(name -> new ResultColumn(name, "INTEGER", true)).toList();
    return GuestColumns.redact(GUEST, chart, sql).apply(columns).stream()
        .map(ResultColumn::name)
        .toList();
  }
}
