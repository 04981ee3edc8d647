package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.client.RestClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code weir delete}. */
@Command(
    name = "delete",
    description = {
      "Delete a resource.",
      "A Table's data is retained unless its deletionPolicy is Delete."
    })
public final class DeleteCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Parameters(
      index = "0",
      paramLabel = "KIND",
      description = "Resource kind, or its plural or short name.")
  String kind;

  @Parameters(index = "1", paramLabel = "NAME", description = "Resource name.")
  String name;

  @Override
  public Integer call() {
    JsonNode response =
        target
            .client()
            .delete("/api/v1/resources/" + RestClient.encode(kind) + "/" + RestClient.encode(name));
    System.out.println(response.path("message").asText(kind + "/" + name + " deleted"));
    return 0;
  }
}
