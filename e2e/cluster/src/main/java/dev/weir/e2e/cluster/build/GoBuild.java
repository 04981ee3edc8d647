package dev.weir.e2e.cluster.build;

import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.build.Progress;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A build of statically linked executables in the test cluster's single Go module. Its {@code
 * go.mod} and {@code go.sum} pin one version of each dependency, so Go compiles shared packages
 * only once.
 *
 * @param name the name in the cache and in progress messages; for a Weir command, its directory
 *     name
 * @param module the directory that contains {@code go.mod}
 * @param commands the packages to build: {@code ./folder} for a Weir command, or the import path of
 *     a third-party command
 * @param variables the Go variables that the linker sets, as {@code package.name=value}
 */
record GoBuild(String name, Path module, String commands, List<String> variables) {
  private static final String LOCAL_PREFIX = "./";

  private static final Duration TIMEOUT = Duration.ofMinutes(40);
  private static final long REPORT_NANOS = Duration.ofSeconds(20).toNanos();

  /** Returns the hash of all build inputs. */
  InputHash hash() {
    InputHash hash =
        new InputHash()
            .addFile(module.resolve("go.mod"))
            .addFile(module.resolve("go.sum"))
            .add(commands)
            .addAll(variables)
            .add(System.getProperty("os.arch"));
    return commands.startsWith(LOCAL_PREFIX) ? hash.addFolder(module.resolve(name)) : hash;
  }

  /** Builds the executables into a directory. */
  void build(Path target, Progress progress) {
    if (!HostCommand.exists("go")) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "building " + name + " requires Go, but go is not on the PATH",
          "Install Go 1.27 or newer (https://go.dev/dl), then try again.");
    }
    progress.report("building " + name + " with Go (first run only)");
    AtomicLong packages = new AtomicLong();
    AtomicLong reported = new AtomicLong(System.nanoTime());
    HostCommand.of("go", "build", "-v", "-trimpath", "-mod=readonly", "-buildvcs=false")
        // The linker drops debug information, so the compiler need not write it.
        .and("-gcflags=all=-dwarf=false", "-ldflags", linkerFlags())
        .and("-o", target + "/", commands)
        .in(module)
        .with("CGO_ENABLED", "0")
        .with("GOGC", "400")
        .within(TIMEOUT)
        .follow(
            "build " + name,
            line -> {
              long count = packages.incrementAndGet();
              if (System.nanoTime() - reported.get() > REPORT_NANOS) {
                reported.set(System.nanoTime());
                progress.report("building %s: %d packages so far".formatted(name, count));
              }
            });
  }

  private String linkerFlags() {
    StringBuilder flags = new StringBuilder("-s -w");
    variables.forEach(variable -> flags.append(" -X ").append(variable));
    return flags.toString();
  }
}
