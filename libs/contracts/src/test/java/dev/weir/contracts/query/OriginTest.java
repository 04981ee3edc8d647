package dev.weir.contracts.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.json.JsonMappers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OriginTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"kind": "FLIGHT_SQL", "part": "postgres"}            | POSTGRES   |
          {"kind": "REST", "name": null, "part": "mcp"}         | MCP        |
          {"kind": "REST", "part": "preview"}                   | PREVIEW    |
          {"kind": "SYSTEM", "part": "web"}                     | WEB        |
          {"kind": "FLIGHT_SQL"}                                | FLIGHT_SQL |
          {"kind": "DASHBOARD", "name": "a/b", "part": "web"}   | DASHBOARD  | web
          """)
  void shouldReadStoredOriginsWithTheirTrueKind(String json, Origin.Kind kind, String part)
      throws Exception {
    Origin origin = JsonMappers.LENIENT.readValue(json, Origin.class);

    assertThat(origin.kind()).isEqualTo(kind);
    assertThat(origin.part()).isEqualTo(part);
  }

  @ParameterizedTest
  @EnumSource
  void shouldStoreEveryKindUnderANameThatThePreviousReleaseKnows(Origin.Kind kind)
      throws Exception {
    String json = StatusJson.MAPPER.writeValueAsString(Origin.of(kind));

    assertThat(JsonMappers.STRICT.readTree(json).path("kind").asText())
        .matches("DASHBOARD|NOTEBOOK|REPORT|CONSOLE|CLI|REST|FLIGHT_SQL|JOB|SYSTEM");
    assertThat(StatusJson.MAPPER.readValue(json, Origin.class)).isEqualTo(Origin.of(kind));
  }
}
