package dev.weir.cli;

import dev.weir.cli.option.ServerOptions;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code weir jobs retry}. */
@Command(name = "retry", description = "Retry a failed or cancelled job.")
final class JobRetryCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Parameters(paramLabel = "ID", description = "Job ID, as printed by jobs ls.")
  String id;

  @Override
  public Integer call() {
    String path = "/api/v1/jobs/" + RestClient.encode(id);
    System.out.print(
        JobFormatter.describe(
            target.client().post(path + "/retry", JsonMappers.EXACT_DECIMALS.createObjectNode())));
    return 0;
  }
}
