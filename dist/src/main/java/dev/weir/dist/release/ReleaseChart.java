package dev.weir.dist.release;

import dev.weir.build.HostCommand;
import dev.weir.build.WorkDirectory;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.dist.Checkout;
import dev.weir.dist.image.ImageLocation;
import dev.weir.dist.oci.ImageName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The packaged Helm chart of a release, whose default values name the release's images.
 *
 * @param file the chart archive
 */
record ReleaseChart(Path file) {
  private static final Pattern PUSHED = Pattern.compile("(?m)^Digest: (sha256:\\w+)");

  private static final String MANIFEST_START =
      """
      # Installs the Weir operator and its CRDs: kubectl apply --server-side -f weir-install.yaml
      # Licensed under Apache-2.0. The images have their notices and SBOM in /opt/weir.
      apiVersion: v1
      kind: Namespace
      metadata:
        name: weir-system
      """;

  /** Packages the chart as {@code weir-VERSION.tgz} in a directory. */
  static ReleaseChart write(
      Checkout checkout, List<ImageLocation> images, Map<String, byte[]> documents, Path folder)
      throws IOException {
    String version = checkout.version();
    try (WorkDirectory work = WorkDirectory.in(folder)) {
      Path chart = work.resolve("weir");
      try (Stream<Path> files = Files.walk(checkout.chart())) {
        for (Path file : files.toList()) {
          Files.copy(file, chart.resolve(checkout.chart().relativize(file)));
        }
      }
      pinImages(chart, images);
      for (Map.Entry<String, byte[]> document : documents.entrySet()) {
        Files.write(chart.resolve(document.getKey()), document.getValue());
      }
      HostCommand.of("helm", "package", chart.toString(), "--destination", folder.toString())
          .and("--version", version, "--app-version", version)
          .run("package the chart");
    }
    return new ReleaseChart(folder.resolve("weir-" + version + ".tgz"));
  }

  /**
   * Makes the images the defaults of a chart directory. The values {@code tag} and {@code digest}
   * remain empty, so that the templates can recognize a user's.
   */
  private static void pinImages(Path chart, List<ImageLocation> images) throws IOException {
    String values = Files.readString(chart.resolve("values.yaml"));
    List<String> digests = new ArrayList<>();
    for (ImageLocation image : images) {
      String repository = image.name().repository();
      values = withValue(values, image.image().chartKey() + ".repository", repository);
      digests.add("\"%s\": \"%s\"".formatted(repository, image.digest()));
    }
    Files.writeString(chart.resolve("values.yaml"), values);
    Files.write(chart.resolve("files/digests.yaml"), digests);
  }

  /**
   * Replaces the value {@code SECTION.KEY} in the text of values.yaml. Editing the text preserves
   * the comments, which are the chart's documentation.
   */
  static String withValue(String values, String path, String value) {
    String[] keys = path.split("\\.", 2);
    Matcher line =
        Pattern.compile("(?m)^%s:.*\\n(?: .*\\n)*?  %s: (\\S+)".formatted(keys[0], keys[1]))
            .matcher(values);
    if (!line.find()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "the chart's values.yaml has no line for " + path,
          "Write the value on a line of its own, indented by two spaces.");
    }
    return values.substring(0, line.start(1)) + '"' + value + '"' + values.substring(line.end(1));
  }

  /** Pushes the chart as an OCI artifact and returns {@code REPOSITORY@DIGEST}. */
  String push(ImageName name, boolean plainHttp) {
    String repository = name.repository();
    // Helm appends the chart's name and version.
    String parent = "oci://" + repository.substring(0, repository.lastIndexOf('/'));
    String printed =
        HostCommand.of("helm", "push", file.toString(), parent, "--plain-http=" + plainHttp)
            .run("push the chart");
    Matcher pushed = PUSHED.matcher(printed);
    if (!pushed.find()) {
      throw new WeirException(
          ErrorCode.INTERNAL,
          "Helm did not print the digest of the chart: " + printed,
          "Use a release of Helm 3 or 4.");
    }
    return repository + "@" + pushed.group(1);
  }

  /** Writes the objects of an installation with the default values as one manifest. */
  void writeManifest(Path manifest) throws IOException {
    HostCommand.of("helm", "template", "weir", file.toString(), "--namespace=weir-system")
        .and("--kube-version=" + Checkout.KUBERNETES_VERSION_MIN)
        .writeTo(manifest, "render the install manifest");
    Files.writeString(manifest, MANIFEST_START + Files.readString(manifest));
  }
}
