package dev.weir.e2e.cluster.build;

import dev.weir.build.BuildCache;
import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.build.PythonVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A Python virtual environment with pinned packages, in the user's build cache. */
public final class PythonEnvironment {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private PythonEnvironment() {}

  /**
   * Returns the environment's {@code python}, creating the environment if necessary.
   *
   * @param requirements the content of a requirements file
   */
  public static Path python(String requirements) {
    return python(PythonVersion.CURRENT, requirements);
  }

  /** Like {@link #python(String)}, with a given Python release. */
  public static Path python(PythonVersion version, String requirements) {
    InputHash hash = new InputHash().add(version.number()).add(requirements);
    // Each set of requirements has its own name, so that the cache does not evict one for another.
    return BuildCache.ofUser()
        .require("python-" + hash.value(), hash, target -> install(target, version, requirements))
        .resolve("bin/python");
  }

  private static void install(Path target, PythonVersion version, String requirements)
      throws IOException {
    version.createEnvironment(target);
    Path list = Files.writeString(target.resolve("requirements.txt"), requirements);
    HostCommand.of(target.resolve("bin/python").toString(), "-m", "pip", "install", "--quiet")
        // Tests import few of the modules, and Python compiles those on first use.
        .and("--no-compile", "-r", list.toString())
        .within(TIMEOUT)
        .run("install Python packages");
  }
}
