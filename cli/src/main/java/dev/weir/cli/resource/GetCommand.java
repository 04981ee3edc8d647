package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.CommandSuggestions;
import dev.weir.cli.output.TextTable;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code weir get}. */
@Command(
    name = "get",
    description = "List resources, or print one.",
    footer = {
      "",
      "  ./weir get all",
      "  ./weir get dashboards",
      "  ./weir get tbl flights -o yaml"
    })
public final class GetCommand implements Callable<Integer> {
  enum Output {
    table,
    yaml,
    json
  }

  @Mixin ServerOptions target;
  @Spec CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      description = "Resource kind, its plural or short name, or all.")
  String kind;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Resource name. Omit to list all resources of the kind.")
  @Nullable String name;

  @Option(
      names = {"-o", "--output"},
      defaultValue = "table",
      description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  Output output;

  @Override
  public Integer call() {
    RestClient client = target.client();
    String path =
        "/api/v1/resources"
            + (kind.equalsIgnoreCase("all") ? "" : "/" + RestClient.encode(kind))
            + (name == null ? "" : "/" + RestClient.encode(name));
    if (output == Output.yaml) {
      client.copy(path, "application/yaml", System.out);
      return 0;
    }
    JsonNode response = client.get(path);
    if (output == Output.json) {
      byte[] pretty = response.toPrettyString().getBytes(StandardCharsets.UTF_8);
      System.out.write(pretty, 0, pretty.length);
      System.out.println();
      return 0;
    }
    printTable(
        response.has("items")
            ? response.path("items")
            : JsonMappers.EXACT_DECIMALS.createArrayNode().add(response));
    return 0;
  }

  private void printTable(JsonNode items) {
    var columns = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (String title : new String[] {"KIND", "NAME", "READY", "MESSAGE"}) {
      columns.addObject().put("name", title).put("type", "VARCHAR");
    }
    var rows = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (JsonNode item : items) {
      rows.addArray()
          .add(item.path("kind").asText())
          .add(item.path("name").asText())
          .add(item.path("phase").asText())
          .add(item.path("message").asText());
    }
    System.out.print(
        rows.isEmpty()
            ? CommandSuggestions.adapt(
                "No resources. Create resources with ./weir apply -f PATH.\n", spec.commandLine())
            : TextTable.render(columns, rows));
  }
}
