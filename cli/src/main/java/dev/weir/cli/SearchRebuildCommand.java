package dev.weir.cli;

import dev.weir.cli.option.ServerOptions;
import dev.weir.contracts.json.JsonMappers;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code weir search rebuild}. */
@Command(
    name = "rebuild",
    description =
        "Rebuild the search index from the metadata DB and the catalog. Search stays "
            + "available.")
final class SearchRebuildCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Override
  public Integer call() {
    long objects =
        target
            .client()
            .post("/api/v1/search/rebuild", JsonMappers.EXACT_DECIMALS.createObjectNode())
            .path("objects")
            .asLong();
    System.out.println(
        "The search index was rebuilt: " + objects + (objects == 1 ? " object." : " objects."));
    return 0;
  }
}
