package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.build.BuildCache;
import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.dist.Checkout;
import dev.weir.dist.StandaloneArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The release archive of this build, unpacked as the README describes. The tiers of one build share
 * it.
 */
final class UnpackedArchive {
  private static final Path CLONE = Path.of(System.getProperty("weir.root"));
  private static final Pattern UNPACK = Pattern.compile("```sh archive\n(.*?)```", Pattern.DOTALL);

  private static Path folder;

  private UnpackedArchive() {}

  /** Returns the directory that contains the {@code weir} and {@code kubectl-weir} launchers. */
  static synchronized Path folder() throws IOException {
    if (folder == null) {
      Path parent = Path.of("target", "unpacked archive").toAbsolutePath();
      Path stamp = parent.resolve("inputs-" + hashInputs());
      if (Files.exists(stamp)) {
        folder = Path.of(Files.readString(stamp));
        return folder;
      }
      HostCommand.of("rm", "-rf", parent.toString()).run("delete the previous archive");
      Path archive =
          StandaloneArchive.ofHost(new Checkout(CLONE), BuildCache.ofUser()).write(parent, false);
      Matcher readme = UNPACK.matcher(Files.readString(CLONE.resolve("README.md")));
      assertThat(readme.find()).as("the README's block for the archive").isTrue();
      Path unpacked =
          Path.of(
              HostCommand.of("bash", "-e", "-c", readme.group(1) + "pwd")
                  .in(parent)
                  .run("unpack the archive")
                  .strip());
      assertThat(unpacked).hasFileName(archive.getFileName().toString().replace(".tar.gz", ""));
      Files.delete(archive);
      Files.writeString(stamp, unpacked.toString());
      folder = unpacked;
    }
    return folder;
  }

  private static String hashInputs() {
    InputHash hash = new InputHash().add(CLONE.toString()).add(Runtime.version().toString());
    List.of(
            // The parent directory can also hold a startup cache, which the archive omits.
            "server/target/quarkus-app/app",
            "server/target/quarkus-app/lib",
            "server/target/quarkus-app/quarkus",
            "dist/src/main",
            "libs/build/src/main",
            "cli/src/main/launch",
            "examples")
        .forEach(directory -> hash.addFolder(CLONE.resolve(directory)));
    List.of("README.md", "LICENSE", "kubectl-weir")
        .forEach(file -> hash.addFile(CLONE.resolve(file)));
    return hash.value();
  }
}
