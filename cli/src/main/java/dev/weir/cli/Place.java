package dev.weir.cli;

import dev.weir.datadir.DataFolder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The data folder that a command is about. */
class Place {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Data folder (default: WEIR_DATA, else ${sys:weir.data.default:-.weir beside the"
              + " launcher}).")
  @Nullable Path data;

  DataFolder folder() {
    return DataFolder.at(data != null ? data : defaultFolder());
  }

  private static Path defaultFolder() {
    String named = System.getenv("WEIR_DATA");
    return named != null && !named.isBlank()
        ? Path.of(named)
        : Path.of(System.getProperty("weir.data.default", ".weir"));
  }
}
