package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.Terminal;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code weir jobs result}. */
@Command(
    name = "result",
    description = "Print the rows of a statement that was run with --async.",
    footer = {"", "  ./weir jobs result ID --format csv > rows.csv"})
final class JobResultCommand implements Callable<Integer> {
  @Mixin ServerOptions target;

  @Parameters(paramLabel = "ID", description = "Job ID, as printed by jobs ls.")
  String id;

  @Option(
      names = "--format",
      defaultValue = "table",
      description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  ResultFormat format;

  @Override
  public Integer call() throws IOException {
    RestClient client = target.client();
    JsonNode status = client.get("/api/v1/queries/" + RestClient.encode(id));
    if (status.path("error").isObject()) {
      throw ApiErrors.toException(status.path("error"));
    }
    if (!status.path("state").asText().equals("SUCCEEDED")) {
      throw new WeirException(
          ErrorCode.QUERY_NOT_FOUND,
          "The job has not finished: its state is " + status.path("state").asText() + ".",
          "Check the job's progress with ./weir jobs show " + id + ".");
    }
    format.print(client, id, System.out);
    Terminal.printWarnings(status);
    return 0;
  }
}
