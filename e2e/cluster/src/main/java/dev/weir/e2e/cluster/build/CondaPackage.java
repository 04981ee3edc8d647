package dev.weir.e2e.cluster.build;

import dev.weir.e2e.cluster.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Ready programs in a package of conda-forge. Micromamba downloads the package with the user's
 * settings and checks its hash. This takes seconds; building the same programs takes minutes.
 *
 * @param name of the package
 * @param version exactly
 * @param sum SHA-256 of the package for Linux on x86-64, in hexadecimal digits
 * @param programs names of the files to take from its folder {@code bin}
 */
record CondaPackage(String name, String version, String sum, List<String> programs) {
  /** Whether this machine can fetch and run such packages. */
  static boolean isAvailable() {
    return System.getProperty("os.arch").equals("amd64") && Command.exists("micromamba");
  }

  /** Adds everything that the programs depend on. */
  InputHash addTo(InputHash hash) {
    return hash.add(sum).addAll(programs);
  }

  /** Writes the programs into a folder. */
  void extractTo(Path folder, Progress progress) throws IOException {
    progress.say("fetching " + name + " from conda-forge (only the first time)");
    Path work = Files.createTempDirectory(folder, "conda");
    Path environment = work.resolve("environment");
    Command.of("micromamba", "create", "--yes", "--no-deps")
        .and("--override-channels", "--channel", "conda-forge")
        .and("--root-prefix", work.toString(), "--prefix", environment.toString())
        .and("%s==%s[sha256=%s]".formatted(name, version, sum))
        .run("download the conda-forge package %s %s".formatted(name, version));
    for (String program : programs) {
      Files.copy(environment.resolve("bin").resolve(program), folder.resolve(program));
    }
    Command.of("rm", "-rf", work.toString()).run("delete " + work);
  }
}
