package dev.weir.report.document;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.report.ReportFormat;
import dev.weir.report.image.ChartRenderer;
import dev.weir.report.image.Page;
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

  private final ChartRenderer renderer = new ChartRenderer();
  private final TabularDocumentWriter tabularWriter = new TabularDocumentWriter();
  private final DocumentCache cache;

  /** Creates a writer that reuses the files in {@code cache} and adds its own. */
  public DocumentWriter(SharedCache cache) {
    this.cache = new DocumentCache(cache);
  }

  /** Writes the report to a file named after its title. */
  public Document write(ReportRows report, ReportFormat format) {
    return cache.load(report, format, () -> create(report, format));
  }

  /**
   * Like {@link #write}, but a recent PNG of the same rows is reused although it shows an earlier
   * timestamp, so that a report that is sent again has an identical image.
   */
  public Document writeForDelivery(ReportRows report, ReportFormat format) {
    // PDF and HTML must show the current timestamp, so a cached one would never be reused.
    return format == ReportFormat.PDF || format == ReportFormat.HTML
        ? create(report, format)
        : cache.load(report.withoutTimestamp(), format, () -> create(report, format));
  }

  /**
   * Like {@link #write}, but lets another process write a missing file first.
   *
   * @param delegate runs only if the file is cacheable and not cached
   */
  public Document write(ReportRows report, ReportFormat format, Runnable delegate) {
    return cache.load(report, format, delegate, () -> create(report, format));
  }

  private Document create(ReportRows report, ReportFormat format) {
    return switch (format) {
      case CSV -> tabularWriter.csv(report, name(report, "csv"));
      case EXCEL -> tabularWriter.excel(report, name(report, "xlsx"));
      case PNG -> {
        List<Page> pages = renderer.renderPages(renderInput(report, false));
        yield rendered(report, pages, "png", "image/png", renderer.png(pages.getFirst()));
      }
      case PDF -> {
        List<Page> pages = renderer.renderPages(renderInput(report, true));
        yield rendered(
            report, pages, "pdf", "application/pdf", renderer.pdf(pages, report.title()));
      }
      case HTML -> {
        List<Page> pages = renderer.renderPages(renderInput(report, true));
        byte[] html = html(report, pages).getBytes(StandardCharsets.UTF_8);
        yield rendered(report, pages, "html", "text/html; charset=UTF-8", html);
      }
    };
  }

  private static Document rendered(
      ReportRows report, List<Page> pages, String extension, String type, byte[] bytes) {
    List<String> notices =
        Stream.concat(report.failureNotices().stream(), pages.getFirst().notices().stream())
            .toList();
    return new Document(name(report, extension), type, bytes, notices, pages.getFirst().figures());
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
    return renderer.thumbnail(renderer.renderPages(renderInput(plain, false)).getFirst());
  }

  private static String html(ReportRows report, List<Page> pages) {
    String title = report.title().replace("&", "&amp;").replace("<", "&lt;");
    return "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>"
        + title
        + "</title><style>svg{display:block;max-width:100%;height:auto;margin:0 auto 16px}</style>"
        + pages.stream().map(Page::svg).collect(Collectors.joining())
        + "</html>";
  }

  /**
   * Builds the JSON input of the chart rendering script. The web UI's {@code pages.ts} declares its
   * format.
   */
  private static String renderInput(ReportRows report, boolean paged) {
    ObjectNode input = JSON.createObjectNode();
    input.put("title", report.title());
    input.put("note", report.note());
    input.set("spec", report.spec());
    for (String setting : List.of("calendar", "grain", "locale")) {
      if (report.spec().hasNonNull(setting)) {
        input.set(setting, report.spec().get(setting));
      }
    }
    input.put("flow", report.flow());
    input.put("paged", paged);
    ObjectNode results = input.putObject("answers");
    report
        .charts()
        .forEach(
            (name, chart) ->
                results.set(name, chartJson(LocalTimes.convert(chart, report.zone()))));
    return input.toString();
  }

  private static ObjectNode chartJson(ChartRows chart) {
    ObjectNode chartJson = JSON.createObjectNode();
    chartJson.set("columns", JSON.valueToTree(chart.columns()));
    chartJson.putRawValue("rows", new RawValue(chart.rows()));
    chartJson.put("truncated", chart.truncated());
    chartJson.put("totalRows", chart.totalRows());
    if (chart.error() != null) {
      chartJson.put("error", chart.error());
    }
    return chartJson;
  }

  private static String name(ReportRows report, String extension) {
    String name =
        report
            .title()
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^\\p{L}\\p{N}]+", "-")
            .replaceAll("^-|-$", "");
    return (name.isEmpty() ? "report" : name.substring(0, Math.min(NAME_MAX, name.length())))
        + "."
        + extension;
  }
}
