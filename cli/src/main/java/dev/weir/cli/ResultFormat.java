package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.output.TextTable;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The output formats of {@code weir sql}. All except {@link #table} stream results of any size. */
enum ResultFormat {
  /** Prints human-readable aligned columns. Only the first 1,000 rows are shown. */
  table {
    @Override
    void print(RestClient client, String id, OutputStream out) throws IOException {
      JsonNode page = page(client, id, 0, TABLE_ROWS_MAX);
      Writer writer = writer(out);
      writer.write(TextTable.render(page.path("columns"), page.path("rows")));
      long total = page.path("rowCount").asLong();
      if (total > TABLE_ROWS_MAX) {
        writer.write(
            "(%,d of %,d rows; use --format csv to print all rows)%n"
                .formatted(TABLE_ROWS_MAX, total));
      }
      writer.flush();
    }

    @Override
    String separator() {
      return "\n";
    }
  },
  /** RFC 4180 with a header; null is an empty field, an empty string is {@code ""}. */
  csv {
    @Override
    void print(RestClient client, String id, OutputStream out) throws IOException {
      Writer writer = writer(out);
      forEachPage(
          client,
          id,
          (first, page) -> {
            if (first) {
              List<String> names = new ArrayList<>();
              page.path("columns")
                  .forEach(column -> names.add(CsvFields.field(column.path("name"))));
              writer.write(String.join(",", names) + "\n");
            }
            for (JsonNode row : page.path("rows")) {
              List<String> fields = new ArrayList<>();
              row.forEach(value -> fields.add(CsvFields.field(value)));
              writer.write(String.join(",", fields) + "\n");
            }
          });
      writer.flush();
    }

    @Override
    String separator() {
      return "\n";
    }
  },
  /** One JSON object per line. Duplicate column names get a numeric suffix. */
  json {
    @Override
    void print(RestClient client, String id, OutputStream out) throws IOException {
      Writer writer = writer(out);
      forEachPage(
          client,
          id,
          (first, page) -> {
            List<String> names = UniqueColumnNames.of(page.path("columns"));
            for (JsonNode row : page.path("rows")) {
              var object = JsonMappers.EXACT_DECIMALS.createObjectNode();
              for (int i = 0; i < row.size(); i++) {
                object.set(names.get(i), row.get(i));
              }
              writer.write(object + "\n");
            }
          });
      writer.flush();
    }
  },
  /** An Arrow IPC stream. */
  arrow {
    @Override
    void print(RestClient client, String id, OutputStream out) {
      client.copy("/api/v1/queries/" + id + "/rows", "application/vnd.apache.arrow.stream", out);
    }
  };

  private static final int TABLE_ROWS_MAX = 1_000;
  private static final int PAGE_ROWS = 10_000;

  /** Writes a result; {@code out} stays open for the next one. */
  abstract void print(RestClient client, String id, OutputStream out) throws IOException;

  /** Returns the separator written between two results. */
  String separator() {
    return "";
  }

  private interface PageSink {
    void accept(boolean first, JsonNode page) throws IOException;
  }

  private static void forEachPage(RestClient client, String id, PageSink sink) throws IOException {
    long offset = 0;
    while (true) {
      JsonNode page = page(client, id, offset, PAGE_ROWS);
      sink.accept(offset == 0, page);
      offset += page.path("rows").size();
      boolean pipeClosed = System.out.checkError(); // the pipe's reader, such as head, has exited
      if (pipeClosed || page.path("rows").isEmpty() || offset >= page.path("rowCount").asLong()) {
        return;
      }
    }
  }

  private static JsonNode page(RestClient client, String id, long offset, int limit) {
    return client.get("/api/v1/queries/" + id + "/rows?offset=" + offset + "&limit=" + limit);
  }

  private static Writer writer(OutputStream out) {
    return new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), 1 << 16);
  }
}
