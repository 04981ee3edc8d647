package dev.weir.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingPorts;
import dev.weir.e2e.cluster.build.BuildCache;
import dev.weir.e2e.cluster.process.Command;
import dev.weir.e2e.cluster.release.LaptopArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two ways to a Weir on a laptop that the README tells: the archive and a clone. */
@Tag("long")
class InstallIT {
  private static final Path CLONE = Path.of(System.getProperty("weir.root"));

  /** What the launcher needs of the system. */
  private static final List<String> PROGRAMS = List.of("bash", "dirname", "readlink", "tar");

  private static final String RESOURCES =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Warehouse
      metadata: {name: local}
      spec: {profile: Development}
      ---
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata: {name: people}
      spec:
        warehouseRef: {name: local}
        columns: [{name: id, type: BIGINT, nullable: false}, {name: name, type: VARCHAR}]
        primaryKey: [id]
        load: [{source: people.csv}]
      """;

  /** A build with an empty repository of libraries takes minutes. */
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(20);

  private static final Pattern UNPACK = Pattern.compile("```sh archive\n(.*?)```", Pattern.DOTALL);

  @TempDir Path temp;

  /** Module {@code local} tests the launcher of the archive in seconds. */
  @Test
  void shouldRunFromTheArchiveWithoutJavaAndNode() throws Exception {
    Path archive = new LaptopArchive(CLONE, BuildCache.ofUser()).write(temp);
    Matcher readme = UNPACK.matcher(Files.readString(CLONE.resolve("README.md")));
    assertThat(readme.find()).isTrue();
    Path unpacked =
        Path.of(
            Command.of("bash", "-e", "-c", readme.group(1) + "pwd")
                .in(temp)
                .run("unpack the archive")
                .strip());
    assertThat(unpacked).hasFileName(archive.getFileName().toString().replace(".tar.gz", ""));
    Command weir = onBarePath(unpacked);
    shouldAnswer(weir);
    assertThat(weir.and("test").succeeds()).as("it has no sources").isFalse();
  }

  @Test
  void shouldBuildItselfInAFreshClone() throws Exception {
    Path fresh = temp.resolve("fresh clone");
    Command.of("git", "clone", "--quiet", CLONE.toUri().toString(), fresh.toString())
        .run("clone the repository");
    shouldAnswer(
        Command.of(fresh.resolve("weir").toString())
            .in(temp)
            .with("WEIR_AOT", "off")
            .within(BUILD_LIMIT));
  }

  private void shouldAnswer(Command weir) throws IOException {
    Path resources = Files.createDirectory(temp.resolve("resources"));
    Files.writeString(resources.resolve("people.yaml"), RESOURCES);
    Files.writeString(resources.resolve("people.csv"), "id,name\n1,Ada\n2,Grace\n");
    Command started =
        weir.and("up", "--detach", "--port", String.valueOf(TestingPorts.findFreeForWeir()));
    try {
      started.and("-f", resources.toString()).run("start Weir");

      assertThat(weir.and("sql", "--format", "csv", "SELECT * FROM people ORDER BY id").run("ask"))
          .isEqualTo("id,name\n1,Ada\n2,Grace\n");
    } finally {
      weir.and("down").run("stop Weir");
    }
  }

  private Command onBarePath(Path unpacked) throws IOException {
    Path programs = Files.createDirectory(temp.resolve("bin"));
    for (String program : PROGRAMS) {
      Path found =
          Arrays.stream(System.getenv("PATH").split(":", -1))
              .map(folder -> Path.of(folder, program))
              .filter(Files::isExecutable)
              .findFirst()
              .orElseThrow();
      Files.createSymbolicLink(programs.resolve(program), found);
    }
    return Command.of(unpacked.resolve("weir").toString())
        .in(temp)
        .with("PATH", programs.toString())
        .with("HOME", Files.createDirectory(temp.resolve("home")).toString())
        .with("JAVA_HOME", "/nowhere")
        .with("WEIR_AOT", "off");
  }
}
