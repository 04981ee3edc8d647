package dev.weir.web.draft;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.testing.TestingGitServer;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.web.draft.yaml.Declaration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the edits of a YAML file with manual edits, and applies their patches with Git. */
class SourceChangeTest {
  private static final String BEFORE = "# 😀 confidential\nkind: Secret\ndata: confidential\n---\n";
  private static final String AFTER = "---\nkind: Secret\ndata: confidential\n";
  private static final String DASHBOARD =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Dashboard
      metadata: {name: sales}
      spec:
        title: 'Sales 😀'   # reviewed
        warehouseRef: { name: local }
        description: >-
          First line
          second line
          third line
        namespace: shop
        charts:
        # The headline.
        - name: total
          title: &title Total
          type: Table
          sql: | # exact
              SELECT 1
              FROM t

        # By day.
        - name: days
          title: *title
          type: Bar
          sql: SELECT 2 # cheap
          encoding: { x: day, "y": [a, b] }

        # Positions

        layout:
          - { chart: total, x: 0, "y": 0, w: 4, h: 10 }
      """;

  @TempDir Path scratch;

  static Stream<List<String>> edits() {
    String total =
        DASHBOARD.substring(DASHBOARD.indexOf("  # The head"), DASHBOARD.indexOf("\n  # By"));
    String days = DASHBOARD.substring(DASHBOARD.indexOf("  # By"), DASHBOARD.indexOf("\n  # Pos"));
    return Stream.of(
        List.of("Sales 😀", "It''s: #1"),
        List.of("second line", "another line"),
        List.of("FROM t", "FROM u\n        WHERE x"),
        List.of("shop", "default"),
        List.of("shop", "\"no\""),
        List.of("  namespace", "  folder: \"1e3\"\n  namespace"),
        List.of("SELECT 2 # cheap", "|- # cheap\n      SELECT 2\n      ---"),
        List.of("[a, b]", "[b, \"y\", \"c, d\"]"),
        List.of("    title: *title\n", ""),
        List.of("name: days", "name: renamed"),
        List.of("\n" + days, ""),
        List.of(days, days + "\n  - name: more\n    type: Table\n    sql: SELECT 3\n"),
        List.of(
            total + "\n" + days,
            total.replace("Total", "Sum") + "\n" + days.replace("*title", "Total")),
        List.of("h: 10 }", "h: 10 }\n    - { chart: days, x: 4, \"y\": 0, w: 4, h: 10 }"));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void shouldWriteOnlyTheChange(List<String> edit) throws IOException {
    String edited = DASHBOARD.replace(edit.getFirst(), edit.getLast());
    List<UnaryOperator<String>> files =
        List.of(one -> BEFORE + one + AFTER, one -> "\uFEFF" + one.strip().replace("\n", "\r\n"));
    for (UnaryOperator<String> file : files) {
      SourceChange change = change(file.apply(DASHBOARD), "sales", spec(edited));

      assertThat(change.after().file()).isEqualTo(file.apply(edited));
      assertPatchApplies(change);
    }
  }

  @Test
  void shouldPatchTheRightOneOfSimilarDocuments() throws IOException {
    String other = DASHBOARD.replace("sales", "other");
    String file = String.join("---\n", other, DASHBOARD, other.replace("other", "last"));

    assertPatchApplies(change(file, "sales", spec(DASHBOARD.replace("FROM t", "FROM u"))));
  }

  @Test
  void shouldRefuseAPatchThatNeedsAnotherDocument() {
    JsonNode spec = spec(DASHBOARD.replace("h: 10", "h: 11"));

    assertThat(change(DASHBOARD + "--- {data: confidential}\n", "sales", spec).toPatch()).isEmpty();
  }

  @Test
  void shouldKeepAJsonFileJson() throws IOException {
    String json = tree(DASHBOARD).toPrettyString();
    JsonNode spec = spec(DASHBOARD + "  folder: Shop\n");

    String edited = change(json, "sales", spec).after().file();

    assertThat(JsonMappers.STRICT.readTree(edited).at("/spec/folder").asText()).isEqualTo("Shop");
  }

  @Test
  void shouldApplyRandomEditsToTheExample() throws IOException {
    String file = Files.readString(Path.of("../examples/flights/dashboard.yaml"));
    List<String> words =
        List.of(
            "a", " ", "\n", ": ", " #", "'", "\"", "\\", "\t", "😀", "- ", "{", "\r", "\u0085",
            "on", "---");
    Random random = new Random(7);
    for (int round = 0; round < 8; round++) {
      ObjectNode resource = tree(file);
      ArrayNode charts = resource.withArray("/spec/charts");
      charts.insert(random.nextInt(charts.size()), charts.remove(random.nextInt(charts.size())));
      charts.add(
          charts.get(random.nextInt(charts.size())).<ObjectNode>deepCopy().put("name", "copy"));
      resource.withArray("/spec/layout").remove(random.nextInt(3));
      for (String field : List.of("title", "sql", "description")) {
        List<JsonNode> parents = resource.findParents(field);
        String text =
            random.ints(4, 0, words.size()).mapToObj(words::get).collect(Collectors.joining());
        ((ObjectNode) parents.get(random.nextInt(parents.size())))
            .put(field, random.nextBoolean() ? text + "x" : "x" + text);
      }
      JsonNode spec = spec(resource.toString());

      SourceChange change = change(file, "on-time", spec);

      assertThat(spec(change.after().file())).isEqualTo(spec);
      assertPatchApplies(change);
    }
  }

  private void assertPatchApplies(SourceChange change) throws IOException {
    String patch = change.toPatch().orElseThrow();
    assertThat(patch).doesNotContain("confidential", "Secret");
    assertThat(TestingGitServer.apply(scratch, change.path(), change.before().file(), patch))
        .isEqualTo(change.after().file());
  }

  private static SourceChange change(String file, String name, JsonNode spec) {
    Declaration before = Declaration.list(file, "Dashboard", "default", name).getFirst();
    return new SourceChange("my team/sales.yaml", before, before.withSpec(spec));
  }

  private static ObjectNode tree(String text) {
    return ResourceWriter.toTree(ResourceParser.parse("test", text).getFirst().resource());
  }

  private static JsonNode spec(String text) {
    return tree(text).path("spec");
  }
}
