package dev.weir.report.document;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.ExportFormat;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.report.file.ArrowResultSource;
import dev.weir.report.file.FileOptions;
import dev.weir.report.file.ResultFile;
import dev.weir.report.rows.ChartRows;
import dev.weir.report.rows.ReportRows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/**
 * Writes a report's query results as a CSV or Excel file, using the same writer as exports.
 * Thread-safe.
 */
final class TabularDocumentWriter {
  /**
   * Maximum size of a generated file. The size is limited because the file is held in memory until
   * it is sent.
   */
  private static final long FILE_BYTES_MAX = 128_000_000;

  /** Includes supplementary characters, which shortening a long name could split. */
  private static final Pattern NOT_IN_SHEET_NAME =
      Pattern.compile("[\\[\\]:*?/\\\\'\\p{C}\\s\\x{10000}-\\x{10FFFF}]+");

  /** Maximum number of files written concurrently. Each writer has its own DuckDB instance. */
  private static final int WRITERS_MAX = 2;

  /**
   * Runs the file writers on platform threads. On a request's virtual thread, DuckDB's native code
   * would pin the carrier thread.
   */
  private final ExecutorService writers =
      Executors.newFixedThreadPool(
          WRITERS_MAX, Thread.ofPlatform().daemon().name("row-files").factory());

  /** Writes the report's only chart as CSV. */
  Document csv(ReportRows report, String name) {
    ChartRows chart = report.charts().values().iterator().next();
    return run(
        () -> {
          try (ResultFile file = ResultFile.create(FileOptions.report(report.zone()))) {
            file.writeCsv(new ChartSource(chart));
            return new Document(name, "text/csv; charset=UTF-8", read(file), listNotices(report));
          }
        });
  }

  /** Writes a workbook with one sheet per successful chart. */
  Document excel(ReportRows report, String name) {
    Map<String, ArrowResultSource> sheets = new LinkedHashMap<>();
    report
        .charts()
        .forEach(
            (chartName, chart) -> {
              if (chart.error() == null) {
                String title = sheetTitle(report, chartName);
                sheets.put(
                    sheets.containsKey(title) ? title + " (" + chartName + ")" : title,
                    new ChartSource(chart));
              }
            });
    List<String> notices = new ArrayList<>(listNotices(report));
    if (report.charts().isEmpty()) {
      notices.add("The report has no chart or query that returns rows.");
    }
    return run(
        () -> {
          try (ResultFile file = ResultFile.create(FileOptions.report(report.zone()))) {
            notices.addAll(file.writeWorkbook(sheets, List.copyOf(notices)));
            return new Document(
                name, ExportFormat.XLSX.mediaType(), read(file), List.copyOf(notices));
          }
        });
  }

  /** Returns a chart's title without the characters that Excel forbids in a sheet name. */
  private static String sheetTitle(ReportRows report, String chartName) {
    // The download of one chart has no spec, and has the chart's title as its own.
    String title = report.spec().isMissingNode() ? report.title() : "";
    for (JsonNode chart : report.spec().path("charts")) {
      if (chart.path("name").asText().equals(chartName)) {
        title = chart.path("title").asText("");
      }
    }
    String allowed = NOT_IN_SHEET_NAME.matcher(title).replaceAll(" ").strip();
    if (allowed.isEmpty()) {
      return chartName;
    }
    // Excel reserves this name.
    return allowed.equalsIgnoreCase("History") ? allowed + " (chart)" : allowed;
  }

  /** Lists the failed charts, the results truncated at a row limit, and the charts' caveats. */
  private static List<String> listNotices(ReportRows report) {
    List<String> notices = new ArrayList<>(report.failureNotices());
    report
        .charts()
        .forEach(
            (name, chart) -> {
              if (chart.error() == null && result(chart).status().stats().truncated()) {
                long written = result(chart).status().stats().rowsReturned();
                notices.add(name + ": " + chart.describeFirst(written) + ".");
              }
            });
    for (JsonNode chart : report.spec().path("charts")) {
      String title = chart.path("title").asText(chart.path("name").asText());
      chart.path("notices").forEach(notice -> notices.add(title + ": " + notice.asText()));
    }
    return notices;
  }

  /** A stored result under the chart's column names, which can differ for a guest. */
  private record ChartSource(ChartRows chart) implements ArrowResultSource {
    @Override
    public void writeArrow(OutputStream out) throws IOException {
      result(chart).writeArrow(out);
    }

    @Override
    public String header(int index, String name) {
      return index < chart.columns().size() ? chart.columns().get(index).name() : name;
    }
  }

  private static QueryHandle result(ChartRows chart) {
    return Objects.requireNonNull(
        chart.result(),
        "chart has no stored result because its rows were read for rendering, not for a"
            + " CSV or Excel file");
  }

  private static byte[] read(ResultFile file) throws IOException {
    long bytes = Files.size(file.path());
    if (bytes > FILE_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          String.format(
              Locale.ROOT,
              "The file has %,d bytes; the limit for reports and chart downloads is %,d.",
              bytes,
              FILE_BYTES_MAX),
          "Filter the rows, or export the query from the console, which has no such limit.");
    }
    return Files.readAllBytes(file.path());
  }

  private Document run(Callable<Document> task) {
    Future<Document> writing = writers.submit(task);
    try {
      return writing.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WeirException known) {
        throw known;
      }
      throw new IllegalStateException("failed to write the CSV or Excel file", e.getCause());
    } catch (InterruptedException e) {
      writing.cancel(true);
      throw WeirException.interrupted("Writing the CSV or Excel file was interrupted.", e);
    }
  }
}
