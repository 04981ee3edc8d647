package dev.weir.dist.release;

import dev.weir.build.Progress;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.hash.Sha256;
import dev.weir.dist.Checkout;
import dev.weir.dist.LegalFiles;
import dev.weir.dist.StandaloneArchive;
import dev.weir.dist.image.ImageBuilder;
import dev.weir.dist.image.ImageLocation;
import dev.weir.dist.image.ImageSet;
import dev.weir.dist.oci.BaseImage;
import dev.weir.dist.oci.ImageName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A release: files in a directory, and the images and the chart in a registry.
 *
 * @param files the files, the last of which has the checksums of the others
 * @param references {@code REPOSITORY@DIGEST} of the images and the chart
 */
public record Release(List<Path> files, List<String> references) {
  /** The name of the file that lists the checksums. It is written last. */
  public static final String CHECKSUMS = "SHA256SUMS";

  /** Returns the name of the chart under its repository prefix. */
  public static ImageName chartName(String prefix, String version) {
    return ImageName.of(prefix, "weir", version);
  }

  /**
   * Builds and pushes a release.
   *
   * @param prefix the repository prefix of the images
   * @param chartPrefix the repository prefix of the chart
   * @param folder the directory for the files
   * @param compressed whether to compress the archives
   */
  public static Release build(
      ImageSet images, String prefix, String chartPrefix, Path folder, boolean compressed)
      throws IOException {
    Checkout checkout = images.builder().checkout();
    Progress progress = images.builder().progress();
    String version = checkout.version();
    Files.deleteIfExists(Files.createDirectories(folder).resolve(CHECKSUMS));

    Map<String, byte[]> documents =
        images.builder().legal().read(Checkout.SERVER, Checkout.OPERATOR);
    List<Path> files = new ArrayList<>();
    files.add(Files.write(folder.resolve(LegalFiles.NOTICES), documents.get(LegalFiles.NOTICES)));
    files.add(
        Files.write(
            folder.resolve("weir-" + version + ".cdx.json"), documents.get(LegalFiles.SBOM)));
    files.addAll(
        progress.during(
            "writing the archives",
            () ->
                images.bases().parallelStream()
                    .map(base -> archive(images, base, folder, compressed))
                    .toList()));

    List<ImageLocation> pushed = images.push(prefix, version);
    List<String> references = new ArrayList<>();
    pushed.forEach(image -> references.add(image.byDigest()));
    ImageName chartName = chartName(chartPrefix, version);
    progress.report("packaging and pushing " + chartName);
    ReleaseChart chart = ReleaseChart.write(checkout, pushed, documents, folder);
    Path manifest = folder.resolve("weir-install.yaml");
    chart.writeManifest(manifest);
    references.add(chart.push(chartName, images.registries().isPlainHttp(chartName)));

    files.addAll(
        List.of(chart.file(), manifest, Files.write(folder.resolve("references.txt"), references)));
    files.add(writeChecksums(files, folder.resolve(CHECKSUMS)));
    return new Release(List.copyOf(files), List.copyOf(references));
  }

  private static Path archive(ImageSet images, BaseImage base, Path folder, boolean compressed) {
    ImageBuilder builder = images.builder();
    StandaloneArchive archive =
        new StandaloneArchive(
            builder.checkout(), builder.legal(), base.architecture(), base::writeRuntime);
    return UncheckedIo.call(() -> archive.write(folder, compressed));
  }

  /** Writes the checksums in the format that {@code sha256sum --check} reads. */
  private static Path writeChecksums(List<Path> files, Path target) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : files.stream().sorted().toList()) {
      lines.add(Sha256.hex(file) + "  " + file.getFileName());
    }
    return Files.write(target, lines);
  }
}
