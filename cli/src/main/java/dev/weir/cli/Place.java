package dev.weir.cli;

import dev.weir.datadir.DataFolder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --data} option, which selects the data directory of a command. */
class Place {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Data directory (default: WEIR_DATA, else ${sys:weir.data.default:-.weir "
              + "beside the launcher}).")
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
