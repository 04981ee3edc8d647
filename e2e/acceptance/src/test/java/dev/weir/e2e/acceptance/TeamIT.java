package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.build.HostCommand;
import dev.weir.contracts.testing.TestingPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs a team's first day in Chromium, on a new warehouse from the unpacked archive. */
@DisabledIfEnvironmentVariable(
    named = "WEIR_SKIP_BROWSER",
    matches = "1",
    disabledReason = "Chromium is not installed; ./weir test reports this when it finishes")
class TeamIT {
  private static final Pattern PERCENTAGE = Pattern.compile("\\d+\\.\\d%");

  @Test
  void shouldGoFromTwoFilesToASubscribedColleague(@TempDir Path folder) throws IOException {
    String mail = "smtp://127.0.0.1:" + TestingPorts.findFree() + "?tls=none";
    try (ArchiveTarget weir =
        new ArchiveTarget(
            folder, Map.of("WEIR_MAIL_SERVER", mail, "WEIR_MAIL_FROM", "weir@example.com"))) {
      HostCommand.of("bash", "web/ui/e2e/run.sh", "e2e/team/team.e2e.mjs")
          .in(Path.of(System.getProperty("weir.root")))
          .with("WEIR_URL", weir.web().toString())
          .with("WEIR_TOKEN", weir.cli().and("token").run("read the token").strip())
          .with("WEIR_MAIL_SERVER", mail)
          .with("WEIR_OUTPUT", folder.toString())
          .follow("use the app in Chromium", System.out::println);
    }

    try (PDDocument pdf = Loader.loadPDF(folder.resolve("report.pdf").toFile())) {
      PDFTextStripper byRow = new PDFTextStripper();
      byRow.setSortByPosition(true);
      String text = byRow.getText(pdf);
      assertThat(text).contains("Online").doesNotContain("Retail");
      // The pivot table's card grows up to a page. Beyond that, the table is repeated at the end.
      String pivot = text.substring(Math.max(0, text.indexOf(": tables")));
      assertThat(PERCENTAGE.matcher(pivot).results().map(MatchResult::group))
          .containsExactlyElementsOf(Files.readAllLines(folder.resolve("margins.txt")));
    }
  }
}
