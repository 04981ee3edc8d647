package dev.weir.cli;

import dev.weir.cli.option.ServerOptions;
import dev.weir.contracts.json.JsonMappers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code weir reports}. */
@Command(name = "reports", description = "Manage reports.", synopsisSubcommandLabel = "COMMAND")
final class ReportsCommand {
  @Command(description = "Resume the reports that were suspended by a restore or a clone.")
  void resume(@Mixin ServerOptions target) {
    int reports =
        target
            .client()
            .post("/api/v1/reports/restored/resume", JsonMappers.EXACT_DECIMALS.createObjectNode())
            .path("reports")
            .asInt();
    System.out.println("Resumed " + reports + (reports == 1 ? " report." : " reports."));
  }
}
