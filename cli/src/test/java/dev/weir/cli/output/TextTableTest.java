package dev.weir.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class TextTableTest {
  private final ObjectMapper json = new ObjectMapper();

  @Test
  void shouldAlignNumbersRightAndTextLeft() throws Exception {
    String text =
        TextTable.render(
            json.readTree(
                "[{\"name\":\"origin\",\"type\":\"VARCHAR\"},{\"name\":\"n\",\"type\":\"BIGINT\"}]"),
            json.readTree("[[\"ORD\",166341],[null,7],[\"東京\",12]]"));

    assertThat(text)
        .isEqualTo(
            """
            origin       n
            ──────  ──────
            ORD     166341
            NULL         7
            東京        12
            """);
  }

  @Test
  void shouldShowTheHeaderOfAnEmptyResult() throws Exception {
    String text =
        TextTable.render(
            json.readTree("[{\"name\":\"a\",\"type\":\"INTEGER\"}]"), json.readTree("[]"));

    assertThat(text).isEqualTo("a\n─\n");
  }

  @Test
  void shouldKeepEachRowOnOneLine() throws Exception {
    String text =
        TextTable.render(
            json.readTree(
                "[{\"name\":\"a\",\"type\":\"VARCHAR\"},{\"name\":\"b\",\"type\":\"VARCHAR\"}]"),
            json.readTree("[[\"x\\ny\"],[\"" + "z".repeat(200) + "\"]]"),
            60);

    assertThat(text.lines()).hasSize(4).allMatch(line -> line.length() <= 70);
  }

  @Test
  void shouldPrintTheStatementOfShowCreateAsItWasWritten() throws Exception {
    String text =
        TextTable.render(
            json.readTree(
                "[{\"name\":\"name\",\"type\":\"VARCHAR\"},{\"name\":\"statement\",\"type\":\"VARCHAR\"}]"),
            json.readTree("[[\"t\",\"CREATE TABLE t (\\n  a INT\\n)\"]]"),
            10);

    assertThat(text)
        .isEqualTo(
            """
            name  statement
            ────  ────────────────
            t     CREATE TABLE t (
              a INT
            )
            """);
  }
}
