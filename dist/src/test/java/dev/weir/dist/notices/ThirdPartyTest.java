package dev.weir.dist.notices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules on a small application. {@code ThirdPartyIT} checks the real ones. */
class ThirdPartyTest {
  @TempDir Path root;
  private Path application;

  @BeforeEach
  void createApplication() throws IOException {
    application = root.resolve("operator/target/quarkus-app");
    Files.createDirectories(application.resolve("lib/main"));
    addJar("dev.weir", "contracts", Map.of());
  }

  @Test
  void shouldPrintEachDistinctFileOnce() throws IOException {
    addLibrary("a", licenses("MIT"), Map.of("META-INF/LICENSE", "Copyright Example\nCorp"));
    addLibrary(
        "b",
        licenses("The MIT License"),
        Map.of("LICENSE.txt", "Copyright Example Corp\r\n", "META-INF/NOTICE", "Notice of b"));

    assertThat(notices())
        .contains("com.example:a 1\n  License: MIT\n  Files: 1\n")
        .contains("com.example:b 1\n  License: MIT\n  Files: 1, 2\n")
        .containsOnlyOnce("Copyright Example")
        .contains("----- File 2 -----\n\nNotice of b")
        .doesNotContain("dev.weir");
  }

  @Test
  void shouldInheritLicensesAndAddTheirTextAndSource() throws IOException {
    addPom("parent", licenses("EPL 2.0", "GPL2 w/ CPE"));
    addLibrary(
        "child",
        "<parent><groupId>com.example</groupId><artifactId>parent</artifactId>"
            + "<version>1</version></parent>",
        Map.of());

    assertThat(notices())
        .contains(
            "License: EPL-2.0\n  Source code: the Maven artifact com.example:child:1:jar:sources")
        .contains("Eclipse Public License - v 2.0");
  }

  @ParameterizedTest
  @CsvSource({
    ", a.txt, declares no license",
    "House Rules, a.txt, has the unknown license \"House Rules\"",
    "AGPL-3.0-only, LICENSE, which is not accepted",
    "MIT, a.txt, has no copyright notice",
    "Apache-2.0, linux/liba.so, has a native library whose contents are not listed",
    "Apache-2.0, linux/liba.so.1.2, has a native library whose contents are not listed",
    "Apache-2.0, macos/liba.dylib, has a native library whose contents are not listed",
    "Apache-2.0, META-INF/maven/org.example/b/pom.properties, org.example:b inside"
  })
  void shouldFailForAnIncompleteComponent(String license, String file, String problem)
      throws IOException {
    addLibrary(
        "a",
        license == null ? "" : licenses(license),
        Map.of(file, "groupId=org.example\nartifactId=b\nversion=2"));

    assertThatThrownBy(this::notices)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.hint()).contains("supplement.yaml"))
        .hasMessageContainingAll("com.example", problem);
  }

  @Test
  void shouldFailForAnUndeclaredJar() throws IOException {
    Files.createFile(application.resolve("lib/main/stray.jar"));

    assertThatThrownBy(this::notices).hasMessageContaining("stray.jar is not a declared");
  }

  @Test
  void shouldFailForAModuleThatIsNotBuilt() {
    assertThatThrownBy(() -> ThirdParty.of(root, "server"))
        .hasMessageContaining("server/target/quarkus-app does not exist");
  }

  private String notices() throws IOException {
    MavenRepository repository = new MavenRepository(root.resolve("repository"));
    return new String(ThirdParty.of(root, repository, List.of("operator")).notices(), UTF_8);
  }

  private static String licenses(String... names) {
    return "<licenses><license><name>"
        + String.join("</name></license><license><name>", names)
        + "</name></license></licenses>";
  }

  private void addLibrary(String name, String pom, Map<String, String> files) throws IOException {
    addPom(name, pom);
    addJar("com.example", name, files);
  }

  private void addPom(String name, String content) throws IOException {
    Path directory = Files.createDirectories(root.resolve("repository/com/example", name, "1"));
    Files.writeString(directory.resolve(name + "-1.pom"), "<project>" + content + "</project>");
  }

  private void addJar(String group, String name, Map<String, String> files) throws IOException {
    Files.writeString(
        application.resolve("quarkus-app-dependencies.txt"),
        group + ":" + name + "::jar:1\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    Path file = application.resolve("lib/main/" + group + "." + name + "-1.jar");
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> entry : files.entrySet()) {
        jar.putNextEntry(new ZipEntry(entry.getKey()));
        jar.write(entry.getValue().getBytes(UTF_8));
      }
    }
  }
}
