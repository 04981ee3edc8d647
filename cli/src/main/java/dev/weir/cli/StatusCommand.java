package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.CommandSuggestions;
import dev.weir.datadir.ProcessRecord;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code weir status}. */
@Command(
    name = "status",
    description = "Show whether Weir is running and whether each of its components is ready.")
final class StatusCommand implements Callable<Integer> {
  @Mixin ServerOptions target;
  @Spec CommandSpec spec;

  @Override
  public Integer call() {
    if (target.url == null && !printProcess()) {
      return 1;
    }
    JsonNode status = target.client().get("/api/v1/status");
    for (JsonNode component : status.path("parts")) {
      System.out.printf(
          "%-19s %s%s%n",
          component.path("name").asText(),
          component.path("ready").asBoolean() ? "ready" : "not ready",
          component.path("detail").asText("").isEmpty()
              ? ""
              : ", " + component.path("detail").asText());
    }
    return status.path("ready").asBoolean() ? 0 : 1;
  }

  /** Prints the endpoints of the server on the data directory. Returns false if none is running. */
  private boolean printProcess() {
    Optional<ProcessRecord> running = ProcessRecord.read(target.folder());
    if (running.isEmpty()) {
      System.out.println(
          CommandSuggestions.adapt(
              "Weir is not running on " + target.folder().root() + ". Start it with ./weir up.",
              spec.commandLine()));
      return false;
    }
    ProcessRecord process = running.get();
    System.out.printf("web, REST, Iceberg  %s%n", process.url());
    System.out.printf("Flight SQL          %s%n", process.describeFlight());
    System.out.printf("PostgreSQL          %s%n", process.describePostgres());
    System.out.printf("data folder         %s%n", target.folder().root());
    System.out.printf("log                 %s%n", target.folder().logs().resolve("weir.log"));
    System.out.printf("process             %d%n", process.pid());
    return true;
  }
}
