package dev.weir.build;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/**
 * The Python virtual environments of tests and benchmarks, in the user's build cache. Pinned
 * packages have wheels only for certain releases, so the machine's {@code python3} is not used.
 *
 * <p>An environment moves into the cache after its installation, which breaks the scripts that pip
 * generated. Run modules through its {@code python}; native executables still work.
 */
public final class VirtualEnvironments {
  /** The interpreter of the release in {@code .python-version}, as a command on the PATH. */
  public static final String INTERPRETER = "python" + readVersion();

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private VirtualEnvironments() {}

  /**
   * Returns the {@code python} of an environment, creating the environment if necessary.
   *
   * @param requirements the content of a requirements file; if empty, the environment has only pip
   * @throws WeirException if {@link #INTERPRETER} is not on the PATH, or the installation fails
   */
  public static Path python(String requirements) {
    return python(INTERPRETER, requirements);
  }

  /** Like {@link #python(String)}, for packages that need another interpreter. */
  public static Path python(String interpreter, String requirements) {
    if (!HostCommand.exists(interpreter)) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          interpreter + " is not on the PATH",
          "Install " + interpreter + " with its venv module, then try again.");
    }
    InputHash hash = new InputHash().add(interpreter).add(requirements);
    // Each set of requirements has its own name, so that the cache does not evict one for another.
    return BuildCache.ofUser()
        .require(
            "python-" + hash.value(), hash, target -> install(target, interpreter, requirements))
        .resolve("bin/python");
  }

  private static void install(Path target, String interpreter, String requirements)
      throws IOException {
    HostCommand.of(interpreter, "-m", "venv", target.toString()).run("create a Python environment");
    Path list = Files.writeString(target.resolve("requirements.txt"), requirements);
    HostCommand.of(target.resolve("bin/python").toString(), "-m", "pip", "install", "--quiet")
        // Clients import few of the modules, and Python compiles those on first use.
        .and("--no-compile", "-r", list.toString())
        .within(TIMEOUT)
        .run("install Python packages");
  }

  private static String readVersion() {
    try (InputStream file = VirtualEnvironments.class.getResourceAsStream(".python-version")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
          .strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
