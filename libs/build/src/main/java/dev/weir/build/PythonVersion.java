package dev.weir.build;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A Python release for the virtual environments of tests and benchmarks. Pinned packages have
 * wheels only for certain releases, so the machine's {@code python3} is not used.
 *
 * @param number the major and minor version
 */
public record PythonVersion(String number) {
  /** The release in the repository's {@code .python-version}. */
  public static final PythonVersion CURRENT = new PythonVersion(readCurrent());

  /** The release for packages that do not run on {@link #CURRENT}. */
  public static final PythonVersion LEGACY = new PythonVersion("3.11");

  /** Creates a virtual environment with pip in a directory. */
  public void createEnvironment(Path directory) {
    String program = "python" + number;
    if (!HostCommand.exists(program)) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          program + " is not on the PATH",
          "Install Python %s with its venv module, then try again.".formatted(number));
    }
    HostCommand.of(program, "-m", "venv", directory.toString()).run("create a Python environment");
  }

  private static String readCurrent() {
    try (InputStream file = PythonVersion.class.getResourceAsStream(".python-version")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
          .strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
