package dev.weir.dist.notices;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Describes the jars of a packaged Quarkus application. It starts from the packaged files, because
 * Maven's dependency tree lacks the conditional dependencies that Quarkus adds.
 */
final class Jars {
  private static final String WEIR_GROUP = "dev.weir";
  private static final Pattern NATIVE_LIBRARY =
      Pattern.compile(".*\\.(so(_\\w+|(\\.\\d+)+)?|dylib|jnilib|dll)");
  private static final Pattern MAVEN_METADATA = Pattern.compile("META-INF/maven/.*/pom.properties");

  private final MavenRepository repository;
  private final Supplement supplement;
  private final Licenses licenses;

  private record Artifact(String group, String id, String classifier, String version) {
    String name() {
      return group + ":" + id;
    }

    String fileName() {
      return group + "." + id + "-" + version + (classifier.isEmpty() ? "" : "-" + classifier);
    }

    String purl() {
      return Dependency.purl("maven", group + "/" + id, version)
          + (classifier.isEmpty() ? "" : "?classifier=" + classifier);
    }

    String source() {
      return "the Maven artifact " + name() + ":" + version + ":jar:sources";
    }
  }

  Jars(MavenRepository repository, Supplement supplement, Licenses licenses) {
    this.repository = repository;
    this.supplement = supplement;
    this.licenses = licenses;
  }

  /** Describes every file under {@code lib} in a {@code quarkus-app} directory. */
  List<Dependency> list(Path application) throws IOException {
    Map<String, Artifact> artifacts = new HashMap<>();
    for (String line : Files.readAllLines(application.resolve("quarkus-app-dependencies.txt"))) {
      String[] parts = line.split(":", -1);
      Artifact artifact = new Artifact(parts[0], parts[1], parts[2], parts[4]);
      artifacts.put(artifact.fileName() + "." + parts[3], artifact);
    }
    List<Dependency> jars = new ArrayList<>();
    try (Stream<Path> files = Files.walk(application.resolve("lib"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Artifact artifact = artifacts.get(file.getFileName().toString());
        if (artifact == null) {
          throw new WeirException(
              ErrorCode.INVALID_CONFIGURATION,
              "cannot write the third-party notices: " + file + " is not a declared dependency",
              "delete " + application + " and build again");
        }
        if (file.toString().endsWith(".jar")) { // Quarkus also copies dependencies of type pom.
          jars.add(
              artifact.group().equals(WEIR_GROUP) ? own(artifact, file) : read(artifact, file));
        }
      }
    }
    return jars;
  }

  private static Dependency own(Artifact artifact, Path file) throws IOException {
    return new Dependency(
        artifact.name(),
        artifact.version(),
        artifact.purl(),
        ThirdParty.WEIR_LICENSE,
        null,
        null,
        Sha256.hex(file),
        List.of(),
        List.of());
  }

  private Dependency read(Artifact artifact, Path file) throws IOException {
    String coordinates = artifact.name() + ":" + artifact.version();
    Supplement.Entry entry = supplement.find(coordinates, artifact.name(), artifact.group());
    List<String> texts = new ArrayList<>();
    List<Dependency> bundled = new ArrayList<>(supplement.resolve(entry.bundles()));
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (String path : jar.stream().map(ZipEntry::getName).sorted().toList()) {
        if (path.endsWith(".class")) {
          continue;
        }
        if (NATIVE_LIBRARY.matcher(path).matches()) {
          if (!supplement.packages().containsKey(coordinates)) {
            throw Supplement.incomplete(
                coordinates + " has a native library whose contents are not listed", "packages");
          }
        } else if (MAVEN_METADATA.matcher(path).matches()) {
          Artifact inner = parseMetadata(text(jar, path));
          if (!inner.group().equals(artifact.group())) {
            bundled.add(shaded(inner, coordinates));
          }
        } else if (Dependency.LEGAL_FILE.matcher(path).matches()) {
          texts.add(text(jar, path));
        }
      }
    }
    String license =
        entry.license() != null
            ? entry.license()
            : licenses.expression(
                coordinates,
                repository.loadLicenseNames(artifact.group(), artifact.id(), artifact.version()));
    return new Dependency(
        artifact.name(),
        artifact.version(),
        artifact.purl(),
        license,
        entry.copyright(),
        artifact.source(),
        Sha256.hex(file),
        texts,
        bundled);
  }

  /**
   * The build does not download the POM of a shaded artifact, so the supplement has its license.
   */
  private Dependency shaded(Artifact artifact, String container) {
    String license = supplement.shadedGroups().get(artifact.group());
    if (license == null) {
      throw Supplement.incomplete(
          artifact.name() + " inside " + container + " has no license", "shadedGroups");
    }
    return new Dependency(
        artifact.name(),
        artifact.version(),
        artifact.purl(),
        license,
        supplement.find(artifact.group()).copyright(),
        artifact.source(),
        null,
        List.of(),
        List.of());
  }

  private static Artifact parseMetadata(String text) throws IOException {
    Properties pom = new Properties();
    pom.load(new StringReader(text));
    return new Artifact(
        pom.getProperty("groupId"), pom.getProperty("artifactId"), "", pom.getProperty("version"));
  }

  private static String text(ZipFile jar, String path) throws IOException {
    try (InputStream in = jar.getInputStream(jar.getEntry(path))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
