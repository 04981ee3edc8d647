package dev.weir.report.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;

class ChartRendererTest {
  private static final ChartRenderer RENDERER = new ChartRenderer();

  private static final String COLUMNS =
      """
      [{"name": "origin", "type": "VARCHAR", "nullable": true},
       {"name": "late", "type": "DOUBLE", "nullable": true}]""";

  private static final String DASHBOARD =
      """
      {"title": "Flights & delays", "note": "21 Dec 2026", "flow": false, "paged": %s,
       "spec": {
         "charts": [
           {"name": "share", "title": "Late", "type": "BigNumber", "encoding": {"value": "late"},
            "format": {"kind": "Percent"}},
           {"name": "bars", "title": "By <origin>", "type": "Bar",
            "encoding": {"x": "origin", "y": ["late"]}, "format": {"kind": "Percent"}},
           {"name": "broken", "title": "Gone", "type": "Line"},
           {"name": "rows", "title": "Rows", "type": "Table"}],
         "layout": []},
       "answers": {
         "share": {"columns": %2$s, "rows": [["ORD", 0.25]]},
         "bars": {"columns": %2$s, "rows": [["ORD", 0.25], ["JFK", 0.5]]},
         "broken": {"columns": [], "rows": [], "error": "There is no table gone."},
         "rows": {"columns": %2$s, "rows": [["ORD", 0.25], [null, 0.5]]}}}
      """;

  private static String table(int rows, boolean paged) {
    String all =
        IntStream.range(0, rows)
            .mapToObj(i -> "[\"r" + i + "\"," + i + "]")
            .collect(Collectors.joining(","));
    return """
    {"title": "Rows", "note": "", "flow": true, "paged": %s,
     "spec": {"charts": [{"name": "rows", "type": "Table"}], "layout": []},
     "answers": {"rows": {"columns": %s, "rows": [%s]}}}"""
        .formatted(paged, COLUMNS, all);
  }

  @Test
  void shouldRenderIdenticalBytesForTheSameInput() throws IOException {
    // When
    String input = DASHBOARD.formatted(false, COLUMNS);
    Page first = RENDERER.renderPages(input).getFirst();
    Page second = new ChartRenderer().renderPages(input).getFirst();
    byte[] png = RENDERER.png(first);

    // Then
    assertThat(second.svg()).isEqualTo(first.svg());
    assertThat(RENDERER.png(second)).isEqualTo(png);
    assertThat(RENDERER.pdf(List.of(second), "x")).isEqualTo(RENDERER.pdf(List.of(first), "x"));
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
    assertThat(image.getWidth()).isEqualTo(2 * first.width());
    Files.write(Path.of("target/dashboard.png"), png); // for visual inspection
  }

  @Test
  void shouldShowValuesBarsRowsAndErrors() {
    // When
    String svg = RENDERER.renderPages(DASHBOARD.formatted(false, COLUMNS)).getFirst().svg();

    // Then
    assertThat(svg)
        .contains("Flights &amp; delays", ">25.0</text>", "By &lt;origin&gt;", ">JFK</text>")
        .contains("There is no table gone.", ">null</text>")
        .doesNotContain("could not be rendered", "zr0");
  }

  @Test
  void shouldRenderMaps() throws IOException {
    // Given
    String columns =
        """
        [{"name": "country", "type": "VARCHAR", "nullable": true},
         {"name": "lon", "type": "DOUBLE", "nullable": true},
         {"name": "lat", "type": "DOUBLE", "nullable": true},
         {"name": "visits", "type": "BIGINT", "nullable": true}]""";
    String rows =
        """
        [["DE", 13.4, 52.5, 30], ["France", 2.35, 48.9, 20], ["ITA", 12.5, 41.9, 10]]""";
    String drawing =
        """
        {"title": "Visits", "note": "", "flow": false, "paged": false,
         "spec": {
           "charts": [
             {"name": "regions", "type": "RegionMap",
              "encoding": {"x": "country", "value": "visits"}},
             {"name": "points", "type": "PointMap",
              "encoding": {"x": "lon", "y": ["lat"], "size": "visits"}}],
           "layout": []},
         "answers": {
           "regions": {"columns": %1$s, "rows": %2$s},
           "points": {"columns": %1$s, "rows": %2$s}}}"""
            .formatted(columns, rows);

    // When
    Page page = RENDERER.renderPages(drawing).getFirst();

    // Then
    assertThat(page.svg()).doesNotContain("could not be rendered").contains("<path");
    Files.write(Path.of("target/maps.png"), RENDERER.png(page)); // for visual inspection
  }

  @Test
  void shouldRenderStatesTotalsAndASecondAxis() throws IOException {
    // Given
    String answer =
        """
        {"columns": [{"name": "state", "type": "VARCHAR"}, {"name": "year", "type": "INTEGER"},
                     {"name": "sales", "type": "DOUBLE"}, {"name": "margin", "type": "DOUBLE"},
                     {"name": "_grouping", "type": "VARCHAR"}],
         "rows": [["Georgia", 2023, 12, 0.25, "vv"], ["AK", 2024, 34, 0.5, "vv"],
                  ["Txas", 2025, 5, 0.1, "vv"], [null, null, 777, 0.3, "tt"]]}""";
    String drawing =
        """
        {"title": "Sales", "note": "", "flow": false, "paged": false,
         "spec": {
           "charts": [
             {"name": "map", "type": "RegionMap", "encoding": {"x": "state", "value": "sales"},
              "display": {"labels": true}},
             {"name": "pivot", "type": "PivotTable", "formats": {"margin": {"kind": "Percent"}},
              "encoding": {"x": "year", "y": ["state"], "value": "sales", "values": ["margin"]}},
             {"name": "mixed", "type": "Bar", "encoding": {"x": "year", "y": ["sales", "margin"]},
              "display": {"labels": true, "secondaryAxis": {"title": "Share of sales"},
                "measures": [{"column": "margin", "mark": "Line", "axis": "Secondary"}]}}],
           "layout": []},
         "answers": {"map": %1$s, "pivot": %1$s, "mixed": %1$s}}"""
            .formatted(answer);

    // When
    Page page = RENDERER.renderPages(drawing).getFirst();

    // Then
    assertThat(page.svg())
        .contains(">Total</text>", ">777</text>", ">30.0%</text>", ">Share of sales</text>")
        .doesNotContain("could not be rendered", "grouping");
    assertThat(page.notices())
        .contains("map: 1 result row not shown: the map of United States of America has no Txas.");
    Files.write(Path.of("target/options.png"), RENDERER.png(page)); // for visual inspection
  }

  @Test
  void shouldPaginateALongTable() throws IOException {
    // When
    List<Page> pages = RENDERER.renderPages(table(100, true));

    // Then every row is on one of the pages
    String all = pages.stream().map(Page::svg).collect(Collectors.joining());
    assertThat(pages).hasSizeGreaterThan(2);
    assertThat(IntStream.range(0, 100)).allMatch(i -> all.contains(">r" + i + "</text>"));
    try (PDDocument document = Loader.loadPDF(RENDERER.pdf(pages, "Rows"))) {
      assertThat(document.getNumberOfPages()).isEqualTo(pages.size());
      assertThat(document.getDocumentInformation().getTitle()).isEqualTo("Rows");
      // And the rows are searchable in the PDF
      assertThat(new PDFTextStripper().getText(document)).contains("Rows", "r0", "r57", "r99");
    }
  }

  @Test
  void shouldPaginateALongText() {
    // Given a notebook
    String text =
        IntStream.range(0, 100).mapToObj(i -> "Line" + i).collect(Collectors.joining("\\n\\n"));
    String drawing =
        """
        {"title": "Why", "note": "", "flow": true, "paged": true, "answers": {},
         "spec": {"charts": [{"name": "why", "type": "Text", "text": "# Why\\n\\n%s"}], "layout": []}}"""
            .formatted(text);

    // When
    List<Page> pages = RENDERER.renderPages(drawing);

    // Then
    String all = pages.stream().map(Page::svg).collect(Collectors.joining());
    assertThat(pages).hasSizeGreaterThan(2);
    assertThat(IntStream.range(0, 100)).allMatch(i -> all.contains(">Line" + i + "</text>"));
  }

  @Test
  void shouldFallBackToATableWhenAChartCannotBeRendered() {
    // Given a chart with an unknown encoding structure, as from a newer version, and a chart
    // without rows
    String drawing =
        """
        {"title": "Odd", "note": "", "flow": true, "paged": false,
         "spec": {
           "charts": [
             {"name": "odd", "type": "Bar", "encoding": {"x": "origin", "y": 5}},
             {"name": "none", "type": "Bar", "encoding": {"x": "origin", "y": ["late"]}}],
           "layout": []},
         "answers": {
           "odd": {"columns": %1$s, "rows": [["ORD", 0.25]]},
           "none": {"columns": %1$s, "rows": []}}}"""
            .formatted(COLUMNS);

    // Then
    assertThat(RENDERER.renderPages(drawing).getFirst().svg())
        .contains("This chart could not be rendered. Its rows are shown instead.", ">ORD</text>")
        .contains("The query returned no rows.");
  }

  @Test
  void shouldReportRowsOmittedFromAnImage() {
    assertThat(RENDERER.renderPages(table(100, false)))
        .singleElement()
        .satisfies(page -> assertThat(page.svg()).contains("first 50 of ", ">r49</text>"));
  }

  @Test
  void shouldRenderAPageWithThousandsOfElements() throws IOException {
    String dots =
        IntStream.range(0, 5_000)
            .mapToObj(i -> "<path d=\"M%d %dh1v1h-1z\"/>".formatted(i % 100, i / 100))
            .collect(Collectors.joining());
    String svg = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"100\" height=\"50\">%s</svg>";
    Page page = new Page(100, 50, svg.formatted(dots), List.of(), List.of());

    BufferedImage image = ImageIO.read(new ByteArrayInputStream(RENDERER.png(page)));

    assertThat(image.getRGB(199, 99)).as("the last element").isEqualTo(Color.BLACK.getRGB());
    assertThat(RENDERER.pdf(List.of(page), "dots")).startsWith((byte) '%', (byte) 'P');
  }
}
