package dev.weir.report.document;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.report.ReportFormat;
import dev.weir.report.image.Page;
import dev.weir.report.image.Pictures;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportRows;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes report results as CSV, Excel, PNG, PDF or HTML files. Thread-safe. */
public final class DocumentWriter {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final int NAME_MAX = 80;

  private final Pictures pictures = new Pictures();
  private final RowFiles rowFiles = new RowFiles();

  /** Writes the report to a file named after its title. */
  public Document write(ReportRows report, ReportFormat format) {
    return switch (format) {
      case CSV -> rowFiles.csv(report, name(report, "csv"));
      case EXCEL -> rowFiles.excel(report, name(report, "xlsx"));
      case PNG -> {
        List<Page> pages = pictures.draw(drawing(report, false));
        yield rendered(report, pages, "png", "image/png", pictures.png(pages.getFirst()));
      }
      case PDF -> {
        List<Page> pages = pictures.draw(drawing(report, true));
        yield rendered(
            report, pages, "pdf", "application/pdf", pictures.pdf(pages, report.title()));
      }
      case HTML -> {
        List<Page> pages = pictures.draw(drawing(report, true));
        byte[] html = html(report, pages).getBytes(StandardCharsets.UTF_8);
        yield rendered(report, pages, "html", "text/html; charset=UTF-8", html);
      }
    };
  }

  private static Document rendered(
      ReportRows report, List<Page> pages, String ending, String type, byte[] bytes) {
    List<String> notices =
        Stream.concat(report.failureNotices().stream(), pages.getFirst().notices().stream())
            .toList();
    return new Document(name(report, ending), type, bytes, notices);
  }

  /** Renders the top of a dashboard as a small PNG without a title. */
  public byte[] thumbnail(ReportRows dashboard) {
    ReportRows plain =
        new ReportRows(
            "",
            "",
            "",
            dashboard.spec(),
            false,
            dashboard.charts(),
            dashboard.tables(),
            dashboard.zone());
    return pictures.thumbnail(pictures.draw(drawing(plain, false)).getFirst());
  }

  private static String html(ReportRows report, List<Page> pages) {
    String title = report.title().replace("&", "&amp;").replace("<", "&lt;");
    return "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>"
        + title
        + "</title><style>svg{display:block;max-width:100%;height:auto;margin:0 auto 16px}</style>"
        + pages.stream().map(Page::svg).collect(Collectors.joining())
        + "</html>";
  }

  /** Builds the chart script's JSON input, which is declared in the web UI's {@code pages.ts}. */
  private static String drawing(ReportRows report, boolean paged) {
    ObjectNode drawing = JSON.createObjectNode();
    drawing.put("title", report.title());
    drawing.put("note", report.note());
    drawing.set("spec", report.spec());
    drawing.put("flow", report.flow());
    drawing.put("paged", paged);
    ObjectNode answers = drawing.putObject("answers");
    report
        .charts()
        .forEach(
            (name, chart) -> answers.set(name, answer(LocalTimes.convert(chart, report.zone()))));
    return drawing.toString();
  }

  private static ObjectNode answer(ChartRows chart) {
    ObjectNode answer = JSON.createObjectNode();
    answer.set("columns", JSON.valueToTree(chart.columns()));
    answer.putRawValue("rows", new RawValue(chart.rows()));
    answer.put("truncated", chart.truncated());
    answer.put("totalRows", chart.totalRows());
    if (chart.error() != null) {
      answer.put("error", chart.error());
    }
    return answer;
  }

  private static String name(ReportRows report, String ending) {
    String name =
        report
            .title()
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^\\p{L}\\p{N}]+", "-")
            .replaceAll("^-|-$", "");
    return (name.isEmpty() ? "report" : name.substring(0, Math.min(NAME_MAX, name.length())))
        + "."
        + ending;
  }
}
