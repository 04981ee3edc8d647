package dev.weir.e2e.cluster.build;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.HostCommand;
import dev.weir.build.VirtualEnvironments;
import java.nio.file.Path;

/** The Python environment of a test. A missing interpreter aborts the test. */
public final class PythonEnvironment {
  private PythonEnvironment() {}

  /**
   * Returns the environment's {@code python}, creating the environment if necessary.
   *
   * @param requirements the content of a requirements file
   */
  public static Path python(String requirements) {
    return python(VirtualEnvironments.INTERPRETER, requirements);
  }

  /** Like {@link #python(String)}, for a client that needs another interpreter. */
  public static Path python(String interpreter, String requirements) {
    assumeTrue(
        HostCommand.exists(interpreter), "NOT TESTED: " + interpreter + " is not on the PATH");
    return VirtualEnvironments.python(interpreter, requirements);
  }
}
