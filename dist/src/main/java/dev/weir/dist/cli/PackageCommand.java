package dev.weir.dist.cli;

import dev.weir.build.BuildCache;
import dev.weir.dist.Checkout;
import dev.weir.dist.StandaloneArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ./weir package}: builds the standalone distribution archive. Exit codes are the same as
 * for {@code ./weir cluster}.
 */
@Command(
    name = "weir package",
    mixinStandardHelpOptions = true,
    usageHelpWidth = 100,
    description = {
      "Build a self-contained archive of the Weir CLI for this Linux machine.",
      "The archive needs no JDK, Node.js or source checkout: unpack it and run weir."
    })
public final class PackageCommand implements Callable<Integer> {
  @Option(
      names = "--output",
      paramLabel = "DIR",
      description = "Output directory (default: server/target in the repository).")
  Path folder = LaunchContext.root().resolve("server").resolve("target");

  /** Runs the command and exits the JVM with its exit code. */
  public static void main(String[] args) {
    LaunchContext.exit(new PackageCommand(), args);
  }

  @Override
  public Integer call() throws IOException {
    Path archive =
        StandaloneArchive.ofHost(new Checkout(LaunchContext.root()), BuildCache.ofUser())
            .write(folder, true);
    String name = archive.getFileName().toString();
    System.out.printf(
        """
        %s  %,d MB

        To try it:
          tar -xzf %s -C /tmp
          /tmp/%s/weir up
        """,
        archive, Files.size(archive) / 1_000_000, archive, name.replaceFirst("\\.tar\\.gz$", ""));
    return 0;
  }
}
