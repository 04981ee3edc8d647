package dev.weir.crds.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableLoads;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.ResourceValidator;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceParserTest {
  private static final String TABLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata:
        name: flights
      spec:
        warehouseRef: { name: local }
        columns:
          - { name: id, type: BIGINT, nullable: false }
        primaryKey: [id]
      """;
  private static final String DASHBOARD =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Dashboard
      metadata: { name: d }
      spec:
        warehouseRef: { name: local }
        title: Delays
        charts:
          - name: total
            type: BigNumber
            sql: SELECT count(*) AS n FROM flights
            encoding: { value: n }
      """;

  @Test
  void shouldReadManyDocumentsWithDefaults() {
    // When
    List<ParsedResource> all =
        ResourceParser.parse("a.yaml", "# comment\n---\n" + TABLE + "---\n" + DASHBOARD);

    // Then
    assertThat(all).extracting(ParsedResource::kind).containsExactly(Kind.TABLE, Kind.DASHBOARD);
    Table table = (Table) all.getFirst().resource();
    assertThat(table.getSpec().rowGroupRows()).isEqualTo(122_880);
    assertThat(table.getSpec().namespace()).isEqualTo("default");
    assertThat(table.getSpec().columns().getFirst().nullable()).isFalse();
    Dashboard dashboard = (Dashboard) all.getLast().resource();
    assertThat(dashboard.getSpec().charts().getFirst().type()).isEqualTo(ChartType.BIG_NUMBER);
    assertThat(dashboard.getSpec().refresh().everySeconds()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kind: Report\nspec: {warehouseRef: {name: local}, title: T, schedule: {cron: '0 7 * * 1'}, content: {sql: SELECT 1}, format: Csv, recipients: [{mail: {users: [ada]}}], condition: {sql: SELECT 1, operator: Above, threshold: NUMBER}}",
        "kind: Dashboard\nspec: {warehouseRef: {name: local}, title: T, charts: [{name: c, type: Table, sql: SELECT 1 AS v, display: {cellColors: [{column: v, rules: [{operator: Equal, color: Red, value: NUMBER}]}]}}]}"
      })
  void shouldRefuseAThresholdThatWouldBeRounded(String body) {
    String text = "apiVersion: weir.dev/v1alpha1\nmetadata: {name: a}\n" + body;

    for (String valid :
        List.of(
            "0",
            "0.10",
            "0.33333333333333333333",
            "0.10000000000000001",
            "0.30000000000000004",
            "9007199254740992",
            "1.0e+30")) {
      assertThat(ResourceParser.parse("a.yaml", text.replace("NUMBER", valid))).hasSize(1);
    }
    for (String rounded :
        List.of(
            "9007199254740993",
            "1234567890123456.51",
            "1.0e+999",
            "1.0e-999",
            "1.0000000000000000001")) {
      assertThatThrownBy(() -> ResourceParser.parse("a.yaml", text.replace("NUMBER", rounded)))
          .hasMessageContaining("would be rounded");
    }
  }

  @Test
  void shouldReadJsonAsItReadsYaml() {
    // Given
    Table table = ResourceParser.parseOne(Table.class, "t.yaml", TABLE);

    // When
    Table again =
        ResourceParser.parseOne(Table.class, "t.json", ResourceWriter.toTree(table).toString());
    Table fromYaml = ResourceParser.parseOne(Table.class, "t2", ResourceWriter.toYaml(table));

    // Then
    assertThat(again.getSpec()).isEqualTo(table.getSpec());
    assertThat(fromYaml.getSpec()).isEqualTo(table.getSpec());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "JSON\n---\nJSON",
        "JSON\r\n---\r\nJSON\r\n---\r\n",
        "JSON\r---\rJSON",
        "JSON\nJSON",
        "\uFEFFJSON\nJSON",
        "# comment\n---\nJSON # comment\n...\n--- JSON",
        "JSON\n---\nBLOCK",
        "BLOCK---\nJSON",
        "FLOW\n---\nJSON",
        "JSON\n---\nFLOW",
        "TABS\n---\nTABS"
      })
  void shouldReadDocumentsInAnyStyle(String layout) {
    // Given
    Table table = ResourceParser.parseOne(Table.class, "t.yaml", TABLE);
    String json = ResourceWriter.toTree(table).toPrettyString();
    String text =
        layout
            .replace("JSON", json)
            .replace("TABS", json.replace("  ", "\t").replace("/", "\\/"))
            .replace("FLOW", json.replace("\"", ""))
            .replace("BLOCK", TABLE);

    // Then
    assertThat(ResourceParser.parse("two.yaml", text))
        .extracting(parsed -> ((Table) parsed.resource()).getSpec())
        .containsExactly(table.getSpec(), table.getSpec());
  }

  @Test
  void shouldLocateASyntaxErrorAfterAJsonDocument() {
    assertThat(ResourceParser.inspect("a", "{\"a\": 1}\n---\n{\"a\": 1\n\"b\": 2}").problems())
        .extracting(Problem::text)
        .singleElement(STRING)
        .startsWith("a, document 2, line 4: invalid JSON");
    assertThat(ResourceParser.inspect("a", "{\"a\": 1}\n---\na: 1\n  b: [").problems())
        .extracting(Problem::text)
        .singleElement(STRING)
        .startsWith("a, document 2, line 4: invalid YAML");
  }

  @Test
  void shouldReportFileDocumentLinePathAndSuggestion() {
    // Given
    String text = TABLE + "---\n" + DASHBOARD.replace("type: BigNumber", "tpye: BigNumber");

    // When
    List<Problem> problems = ResourceParser.inspect("x/board.yaml", text).problems();

    // Then
    assertThat(problems)
        .extracting(Problem::text)
        .contains(
            "x/board.yaml, document 2, line 19: spec.charts[0].tpye: unknown field; did you mean"
                + " \"type\"?");
    assertThat(problems)
        .filteredOn(problem -> problem.path().equals("spec.charts[0].type"))
        .singleElement()
        .satisfies(problem -> assertThat(problem.message()).isEqualTo("missing"));
  }

  @Test
  void shouldRefuseARemovedFieldWithItsUpgradeStep() {
    String text =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Warehouse
        metadata: {name: main}
        spec: {gateway: {flightTransactions: false}}
        """;

    assertThat(ResourceParser.inspect("w.yaml", text).problems())
        .singleElement()
        .satisfies(problem -> assertThat(problem.text()).contains("removed", "autocommit=True"));
  }

  @Test
  void shouldRefuseARemovedLoadOptionOnlyInASubmittedResource() throws IOException {
    String text =
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "Table", "metadata": {"name": "t"},
         "spec": {"warehouseRef": {"name": "w"}, "columns": [{"name": "id", "type": "BIGINT"}],
           "load": [{"source": "t.csv", "options": {"mode": "append"}}]}}""";

    assertThat(ResourceParser.inspect("t.json", text).problems())
        .singleElement()
        .satisfies(
            problem -> assertThat(problem.text()).contains("removed", "with onConflict=error"));
    Table stored =
        ResourceWriter.fromTree(Table.class, ResourceWriter.MAPPER.readTree(text)).orElseThrow();
    assertThat(ResourceValidator.validate(stored)).isEmpty();
    TableStatus empty = ResourceWriter.MAPPER.readValue("{}", TableStatus.class);
    assertThat(TableLoads.pending(stored.getSpec(), empty).getFirst().options())
        .isEqualTo(Map.of("onConflict", "error"));
  }

  @Test
  void shouldReportEveryProblemAtOnce() {
    // Given
    String text =
        TABLE
            .replace("kind: Table", "kind: Table\nspce: 1")
            .replace("nullable: false", "nullable: maybe")
            .replaceFirst("warehouseRef:.*", "rowGroupRows: 5\n  rowGroupRows: 6");

    // When
    List<Problem> problems = ResourceParser.inspect("t.yaml", text).problems();

    // Then
    assertThat(problems)
        .extracting(problem -> problem.path() + ": " + problem.message())
        .containsExactlyInAnyOrder(
            "spec.rowGroupRows: duplicate key",
            "spce: unknown field",
            "spec.columns[0].nullable: is a string, not a boolean",
            "spec.rowGroupRows: 5 is less than 2048",
            "spec.warehouseRef: missing");
  }

  @Test
  void shouldRefuseUnknownKindAndVersion() {
    assertProblem(TABLE.replace("kind: Table", "kind: Tabel"), "kind", "did you mean \"Table\"?");
    assertProblem(TABLE.replace("v1alpha1", "v1"), "apiVersion", "use weir.dev/v1alpha1");
    assertProblem("- 1\n", "", "");
  }

  @Test
  void shouldSuggestQuotesWhenYamlParsesAStringAsAnotherType() {
    assertProblem(DASHBOARD.replace("title: Delays", "title: on"), "spec.title", "quotes");
    assertProblem(DASHBOARD.replace("title: Delays", "title: 2001"), "spec.title", "quotes");
  }

  @Test
  void shouldRefuseDuplicateKeysOfJson() {
    // When
    List<Problem> problems =
        ResourceParser.inspect("b.json", "{\"kind\": \"Table\", \"kind\": \"Table\"}").problems();

    // Then
    assertThat(problems)
        .extracting(Problem::text)
        .contains("b.json, document 1, line 1: kind: duplicate key; remove all but one occurrence");
  }

  @Test
  void shouldReportTheLocationOfASyntaxError() {
    assertThat(ResourceParser.inspect("a", "kind: Table\n  spec: [").problems())
        .singleElement()
        .satisfies(
            problem ->
                assertThat(problem.text()).startsWith("a, document 1, line 2: invalid YAML"));
    assertThat(ResourceParser.inspect("a", "{\n// note\n\"a\": 1}").problems())
        .singleElement()
        .satisfies(problem -> assertThat(problem.text()).contains("invalid JSON", "comment"));
    assertThat(ResourceParser.inspect("a", "{\n\"kind\": }").problems())
        .singleElement()
        .satisfies(
            problem ->
                assertThat(problem.text()).startsWith("a, document 1, line 2: invalid JSON"));
  }

  @Test
  void shouldStopAliasBombsDeepNestingAndHugeTexts() {
    StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for (int i = 1; i < 9; i++) {
      String alias = "*a" + (i - 1);
      bomb.append(
          "a%d: &a%d [%s]\n".formatted(i, i, String.join(", ", Collections.nCopies(10, alias))));
    }
    assertProblem(bomb.toString(), "", "split");
    assertThat(ResourceParser.inspect("a", "[".repeat(5000)).problems()).hasSize(1);
    assertThat(ResourceParser.inspect("a", "{\"a\":".repeat(5000)).problems()).hasSize(1);
    assertThat(ResourceParser.inspect("a", "x".repeat(ParserLimits.TEXT_MAX + 1)).problems())
        .hasSize(1);
    assertThat(ResourceParser.inspect("a", "a: &a\n  b: *a\n").problems()).isNotEmpty();
    assertThat(
            ResourceParser.inspect("a", "--- {a: 1}\n".repeat(ParserLimits.DOCUMENTS_MAX + 1))
                .problems())
        .anySatisfy(problem -> assertThat(problem.message()).contains("documents"));
  }

  @Test
  void shouldThrowOneErrorThatListsAllProblems() {
    assertThatThrownBy(() -> ResourceParser.parse("t.yaml", TABLE.replace("spec:", "sepc:")))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_RESOURCE);
              assertThat(e.getMessage()).contains("sepc: unknown field").contains("spec: missing");
            });
    assertThatThrownBy(() -> ResourceParser.parseOne(Dashboard.class, "t.yaml", TABLE))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST));
  }

  private static void assertProblem(String text, String path, String hintPart) {
    assertThat(ResourceParser.inspect("t.yaml", text).problems())
        .anySatisfy(
            problem -> {
              assertThat(problem.path()).isEqualTo(path);
              assertThat(String.valueOf(problem.hint())).contains(hintPart);
            });
  }
}
