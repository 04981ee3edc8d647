package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.TextTable;
import dev.weir.contracts.json.JsonMappers;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code weir jobs ls}. */
@Command(
    name = "ls",
    description = "List your jobs, newest first. Administrators see the jobs of all users.")
final class JobListCommand implements Callable<Integer> {
  enum State {
    queued,
    running,
    succeeded,
    failed,
    cancelled
  }

  @Mixin ServerOptions target;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Show only jobs in this state: ${COMPLETION-CANDIDATES}.")
  @Nullable State state;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Maximum number of jobs, up to 1000 (default: ${DEFAULT-VALUE}).")
  int limit;

  @Override
  public Integer call() {
    String path = "/api/v1/jobs?limit=" + limit + (state == null ? "" : "&state=" + state);
    ArrayNode columns = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (String title : List.of("ID", "SUBJECT", "OWNER", "STATE", "CREATED", "MESSAGE")) {
      columns.addObject().put("name", title).put("type", "VARCHAR");
    }
    ArrayNode rows = JsonMappers.EXACT_DECIMALS.createArrayNode();
    for (JsonNode job : target.client().get(path)) {
      rows.addArray()
          .add(job.path("id").asText())
          .add(job.path("subject").asText())
          .add(job.path("principal").asText())
          .add(JobFormatter.state(job))
          .add(JobFormatter.time(job.path("createdEpochMillis")))
          .add(JobFormatter.message(job));
    }
    System.out.print(rows.isEmpty() ? "No jobs.\n" : TextTable.render(columns, rows));
    return 0;
  }
}
