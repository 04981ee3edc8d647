package dev.weir.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code weir search rebuild}. */
@Command(
    name = "rebuild",
    description =
        "Write the index anew, from the database and the catalog. Searches go on meanwhile.")
final class SearchRebuildCommand implements Callable<Integer> {
  @Mixin Target target;

  @Override
  public Integer call() {
    long objects =
        target
            .client()
            .post("/api/v1/search/rebuild", ApiClient.JSON.createObjectNode())
            .path("objects")
            .asLong();
    System.out.println(
        "The search index was written anew: "
            + objects
            + (objects == 1 ? " object." : " objects."));
    return 0;
  }
}
