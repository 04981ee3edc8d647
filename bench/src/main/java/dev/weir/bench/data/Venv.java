package dev.weir.bench.data;

import dev.weir.build.PythonVersion;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates Python virtual environments with pinned packages. */
public final class Venv {
  private static final int SECONDS_MAX = 600;

  private Venv() {}

  /**
   * Returns an environment with the given packages. It is created at its final location because its
   * scripts contain absolute paths.
   *
   * @param requirements packages as {@code NAME==VERSION}
   */
  public static Path directory(
      DirectoryCache cache, PythonVersion python, List<String> requirements) throws IOException {
    Path marker =
        cache.directory(
            "venv",
            python.number() + "\n" + join(requirements),
            folder -> Files.writeString(folder.resolve("requirements.txt"), join(requirements)));
    Path environment = marker.resolve("env");
    Path complete = marker.resolve("complete");
    if (!Files.exists(complete)) {
      FileTrees.delete(environment);
      python.createEnvironment(environment);
      List<String> install = new ArrayList<>();
      install.add(environment.resolve("bin").resolve("python").toString());
      install.addAll(List.of("-m", "pip", "install", "--quiet", "-r", "requirements.txt"));
      ExternalCommand.run(marker, SECONDS_MAX, install);
      Files.writeString(complete, "");
    }
    return environment;
  }

  private static String join(List<String> requirements) {
    return String.join("\n", requirements) + "\n";
  }
}
