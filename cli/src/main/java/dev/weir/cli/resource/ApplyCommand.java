package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.client.RestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code weir apply}. */
@Command(
    name = "apply",
    description =
        "Create or update resources from YAML, like kubectl apply, and wait until they "
            + "are ready.",
    footer = {"", "  ./weir apply -f examples/flights", "  ./weir apply -f dashboard.yaml"})
public final class ApplyCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Option(
      names = {"-f", "--filename"},
      required = true,
      paramLabel = "PATH",
      converter = YamlFiles.Converter.class,
      description = "A YAML or JSON file, or a directory of such files. Can be repeated.")
  List<Path> paths;

  @Override
  public Integer call() throws Exception {
    RestClient client = target.client();
    Set<String> failedBefore = ResourceWaiter.listFailed(client);
    Set<String> applied = sendAll(client, paths, true);
    return ResourceWaiter.untilSettled(client, applied::contains, failedBefore) ? 0 : 1;
  }

  /**
   * Applies every file under {@code paths}, failing at the first file that is rejected.
   *
   * @return the {@link ResourceWaiter#id} of each applied resource
   */
  public static Set<String> sendAll(RestClient client, List<Path> paths, boolean verbose)
      throws IOException {
    Set<String> ids = new HashSet<>();
    for (Path path : paths) {
      for (Path file : YamlFiles.under(path)) {
        String source = RestClient.encode(file.toAbsolutePath().normalize().toString());
        JsonNode applied =
            client.put(
                "/api/v1/resources?source=" + source, "application/yaml", YamlFiles.read(file));
        if (applied.path("items").isEmpty()) {
          System.err.println("Warning: " + file + " contains no resources.");
        }
        for (JsonNode item : applied.path("items")) {
          ids.add(ResourceWaiter.id(item));
          for (JsonNode warning : item.path("warnings")) {
            System.err.println("Warning: " + warning.asText());
          }
          if (verbose) {
            System.out.printf(
                "%s/%s %s%n",
                item.path("kind").asText(),
                item.path("name").asText(),
                item.path("outcome").asText());
          }
        }
      }
    }
    return ids;
  }
}
