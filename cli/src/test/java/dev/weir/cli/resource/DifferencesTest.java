package dev.weir.cli.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.json.JsonMappers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class DifferencesTest {
  private static final String HOURS =
      """
      {"columns": [{"name": "hour", "type": "BIGINT"}, {"name": "late", "type": "DOUBLE"}],
       "rows": %s}""";

  @Test
  void shouldNameTheFieldsThatDiffer() throws IOException {
    assertThat(
            SpecDifference.lines(
                json(
                    """
                    {"title": "A", "charts": [{"name": "x", "sql": "SELECT 1"}, {"name": "y"}]}"""),
                json(
                    """
                    {"title": "B", "folder": "ops",
                     "charts": [{"name": "z"}, {"name": "x", "sql": "SELECT\\n2"}]}""")))
        .containsExactly(
            "title: \"A\" → \"B\"",
            "charts[x].sql: \"SELECT 1\" → \"SELECT 2\"",
            "charts[y]: removed",
            "charts[z]: new",
            "folder: new \"ops\"");
  }

  @Test
  void shouldPutOldAndNewRowsSideBySide() throws IOException {
    // Given a row with only a rounding error, a changed row, a removed row and an added row
    JsonNode old = json(HOURS.formatted("[[5, 0.30000000000000004], [6, 0.2], [7, 1]]"));
    JsonNode now = json(HOURS.formatted("[[8, 0.4], [6, 0.25], [5, 0.3]]"));

    // Then
    assertThat(text(old, now, List.of("hour"), List.of()))
        .isEqualTo(
            """
            3 of 4 rows differ:
            hour  late  late (new)
            ────  ────  ──────────
               8     –         0.4
               6   0.2        0.25
               7     1           –
            """);
    assertThat(text(old, old, List.of("hour"), List.of())).isEqualTo("the data is unchanged");
  }

  @Test
  void shouldCompareByPositionWithoutAUniqueKey() throws IOException {
    assertThat(
            text(
                json(HOURS.formatted("[[1, 1], [1, 2]]")),
                json(HOURS.formatted("[[1, 1]]")),
                List.of("hour"),
                List.of()))
        .startsWith("1 of 2 rows differ:\nhour  hour (new)  late  late (new)");
  }

  @Test
  void shouldCompareOnlyDisplayedColumns() throws IOException {
    assertThat(
            text(
                json(HOURS.formatted("[[1, 1]]")),
                json(HOURS.formatted("[[1, 2]]")),
                List.of("hour"),
                List.of("hour")))
        .isEqualTo("the data is unchanged");
  }

  @Test
  void shouldReportSmallDifferencesAndTruncatedResults() throws IOException {
    JsonNode old = json(HOURS.formatted("[[1, 90000000001], [2, 1234567.25]]"));
    JsonNode now = json(HOURS.formatted("[[1, 90000000002], [2, 1234567.5]], \"truncated\": true"));

    assertThat(text(old, now, List.of("hour"), List.of()))
        .contains("2 of 2 rows differ within the chart's row limit", "1234567.25", "1234567.5");
    assertThat(text(old, json(HOURS.formatted("[[2, 0.123456789]]")), List.of("hour"), List.of()))
        .contains(" 0.123457\n");
  }

  @Test
  void shouldKeepValuesAsTextInMarkdown() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DiffReport report = new DiffReport(new PrintStream(out, true, UTF_8), true);
    JsonNode now = json(HOURS.formatted("[[\"a|`@b`\\n<i>\", 2]]"));

    report.details(List.of("```"));
    report.rows(
        "Chart",
        "late",
        RowsDifference.compare(json(HOURS.formatted("[]")), now, List.of("hour"), List.of()));

    assertThat(out.toString(UTF_8))
        .contains("``````text\n```\n``````\n", "| `` a\\|`@b`⏎<i> `` | – | 2 |");
  }

  private static String text(JsonNode old, JsonNode now, List<String> keys, List<String> shown) {
    return RowsDifference.compare(old, now, keys, shown).text();
  }

  private static JsonNode json(String text) throws IOException {
    return JsonMappers.EXACT_DECIMALS.readTree(text);
  }
}
