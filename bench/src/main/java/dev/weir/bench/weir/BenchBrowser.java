package dev.weir.bench.weir;

import dev.weir.bench.data.ExternalCommand;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Loads dashboards in the system's Chromium, each in a new browser process. Runs {@code page.mjs}
 * with the web module's Playwright.
 */
public final class BenchBrowser {
  private static final int LOAD_SECONDS_MAX = 180;
  private static final int INSTALL_SECONDS_MAX = 300;
  private static final List<String> EXECUTABLES =
      List.of(
          "/usr/bin/chromium",
          "/usr/bin/chromium-browser",
          "/usr/bin/google-chrome",
          "/usr/bin/chromium-headless-shell");

  private final String executable;
  private final Path playwright;
  private final Path script;

  private BenchBrowser(String executable, Path playwright, Path script) {
    this.executable = executable;
    this.playwright = playwright;
    this.script = script;
  }

  /**
   * The measurements of one page load.
   *
   * @param nanos the time from the start of the navigation until all charts are rendered
   * @param texts the displayed text of each chart, by chart name
   */
  public record PageLoad(long nanos, long scriptBytes, int requests, Map<String, String> texts) {}

  /**
   * Returns the browser, or empty if Chromium is not installed.
   *
   * @param directory a directory for the script
   */
  public static Optional<BenchBrowser> find(Path directory) throws IOException {
    Optional<String> executable =
        EXECUTABLES.stream().filter(path -> Files.isExecutable(Path.of(path))).findFirst();
    if (executable.isEmpty()) {
      return Optional.empty();
    }
    Path ui = WeirBuild.current().root().resolve("web/ui");
    ExternalCommand.run(ui, INSTALL_SECONDS_MAX, List.of("./build.sh", "install"));
    Path script = directory.resolve("page.mjs");
    try (InputStream source =
        BenchBrowser.class.getResourceAsStream("/dev/weir/bench/page/page.mjs")) {
      Files.copy(source, script);
    }
    return Optional.of(
        new BenchBrowser(executable.get(), ui.resolve("node_modules/playwright-core"), script));
  }

  /**
   * Loads a dashboard.
   *
   * @param charts the number of charts to wait for, all of which must be inside the viewport
   * @param screens the height of the viewport, in screens of 1,600 pixels
   */
  public PageLoad load(WeirProcess weir, String dashboard, int charts, int screens)
      throws IOException, InterruptedException {
    String output =
        ExternalCommand.run(
            script.getParent(),
            LOAD_SECONDS_MAX,
            List.of(
                "node",
                script.getFileName().toString(),
                weir.url() + "/d/" + dashboard,
                Integer.toString(charts),
                Integer.toString(screens)),
            Map.ofEntries(
                Map.entry("WEIR_TOKEN", weir.token()),
                Map.entry("WEIR_BROWSER", executable),
                Map.entry("WEIR_PLAYWRIGHT", playwright.toString())));
    weir.awaitIdle();
    return JsonMappers.STRICT.readValue(output.lines().toList().getLast(), PageLoad.class);
  }
}
