package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code weir lineage}. */
@Command(
    name = "lineage",
    description = {
      "Show the upstream and downstream lineage and the readers of a table or view,",
      "based on the statements that Weir has executed."
    },
    footer = {"", "  ./weir lineage flights", "  ./weir lineage sales.orders --depth 1"})
final class LineageCommand implements Callable<Integer> {
  enum Format {
    /** Prints the lineage as human-readable trees. */
    text,
    /** Prints the server's JSON responses unchanged. */
    json
  }

  @Mixin ServerOptions target;

  @Parameters(
      paramLabel = "TABLE",
      description =
          "The table, as NAMESPACE.TABLE. A name without a namespace refers to the "
              + "namespace 'default'.")
  String table;

  @Option(
      names = "--depth",
      paramLabel = "N",
      defaultValue = "3",
      description = "Maximum number of lineage steps to follow (default: ${DEFAULT-VALUE}).")
  int depth;

  @Option(
      names = "--format",
      defaultValue = "text",
      description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  Format format;

  @Override
  public Integer call() {
    RestClient client = target.client();
    String path = path(table);
    JsonNode lineage = client.get(path + "/lineage?depth=" + depth);
    JsonNode readers = client.get(path + "/readers");
    ObjectNode both = JsonMappers.EXACT_DECIMALS.createObjectNode();
    both.set("lineage", lineage);
    both.set("readers", readers);
    byte[] text =
        (format == Format.json ? both + "\n" : LineageFormatter.of(lineage, readers))
            .getBytes(StandardCharsets.UTF_8);
    System.out.write(text, 0, text.length);
    System.out.flush();
    return 0;
  }

  /** Returns the catalog API path of a table. Also accepts kubectl's {@code table/NAME} form. */
  private static String path(String table) {
    String name = table.startsWith("table/") ? table.substring("table/".length()) : table;
    int dot = name.lastIndexOf('.');
    return "/api/v1/catalog/"
        + RestClient.encode(dot < 0 ? "default" : name.substring(0, dot))
        + "/"
        + RestClient.encode(name.substring(dot + 1));
  }
}
