package dev.weir.cli;

import dev.weir.cli.option.ServerOptions;
import dev.weir.client.RestClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code weir jobs show}. */
@Command(name = "show", description = "Show the details of a job.")
final class JobShowCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Parameters(paramLabel = "ID", description = "Job ID, as printed by jobs ls.")
  String id;

  @Override
  public Integer call() {
    String path = "/api/v1/jobs/" + RestClient.encode(id);
    System.out.print(JobFormatter.describe(target.client().get(path)));
    return 0;
  }
}
