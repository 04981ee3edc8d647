package dev.weir.cli.option;

import dev.weir.datadir.DataDirectory;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --data} option, which selects the data directory of a command. */
public class DataDirectoryOption {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Data directory (default: the WEIR_DATA environment variable, else "
              + "${sys:weir.data.default:-.weir beside the launcher}).")
  @Nullable Path data;

  public DataDirectory folder() {
    return DataDirectory.at(data != null ? data : defaultFolder());
  }

  private static Path defaultFolder() {
    String configured = System.getenv("WEIR_DATA");
    return configured != null && !configured.isBlank()
        ? Path.of(configured)
        : Path.of(System.getProperty("weir.data.default", ".weir"));
  }
}
