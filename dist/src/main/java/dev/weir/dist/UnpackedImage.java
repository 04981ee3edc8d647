package dev.weir.dist;

import dev.weir.contracts.files.UncheckedIo;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.cluster.image.Layer;
import dev.weir.e2e.cluster.process.HostCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An image unpacked into a directory, so that it can be run without a container runtime. Requires
 * root.
 *
 * @param image the image
 * @param folder the working directory; the image's root file system is in a subdirectory
 */
public record UnpackedImage(ContainerImage image, Path folder) {
  /**
   * The URL, including credentials, of the MinIO bucket that the image's process can reach in its
   * isolated network.
   */
  static final String BUCKET = "http://training:only-for-training@127.0.0.1:9000/weir";

  private static final String ISOLATED = "isolated.sh";
  private static final String CONTAINER = "container.sh";

  /** Unpacks an image into an empty directory. */
  public static UnpackedImage into(Path folder, ContainerImage image) throws IOException {
    UnpackedImage unpacked = new UnpackedImage(image, folder);
    Files.createDirectory(unpacked.root());
    for (Layer layer : image.layers()) {
      HostCommand.of("tar", "--extract", "--file", layer.tar().toString())
          .and("--directory", unpacked.root().toString())
          .run("unpack a layer");
    }
    for (String name : List.of(ISOLATED, CONTAINER)) {
      try (InputStream script = UnpackedImage.class.getResourceAsStream(name)) {
        Files.write(folder.resolve(name), Objects.requireNonNull(script).readAllBytes());
      }
    }
    return unpacked;
  }

  /**
   * Returns a command that runs the image's entrypoint with its user and environment in an isolated
   * network.
   *
   * @param minio the MinIO executable on the host
   * @param variables additional environment variables
   */
  public HostCommand command(Path minio, Map<String, String> variables) {
    return buildCommand(
        HostCommand.of("unshare", "--net"), List.of(script(ISOLATED), minio.toString()), variables);
  }

  /**
   * Returns a command that runs the image's entrypoint with its user and environment in the host
   * network.
   *
   * @param variables additional environment variables
   */
  HostCommand command(Map<String, String> variables) {
    return buildCommand(HostCommand.of("unshare"), List.of(script(CONTAINER)), variables);
  }

  private HostCommand buildCommand(
      HostCommand unshare, List<String> script, Map<String, String> variables) {
    HostCommand command =
        unshare
            .and("--mount", "--propagation", "private", "--pid", "--fork", "--kill-child=KILL")
            .and("--mount-proc", "bash")
            .and(script.toArray(String[]::new))
            .and(root().toString(), image.user(), "/usr/bin/env", "-i");
    for (Map<String, String> some : List.of(image.environment(), variables)) {
      for (Map.Entry<String, String> variable : some.entrySet()) {
        command = command.and(variable.getKey() + "=" + variable.getValue());
      }
    }
    return command.and(image.entrypoint().toArray(String[]::new));
  }

  /** Returns the host path of a file in the image. */
  public Path file(String path) {
    return root().resolve(path);
  }

  /** Creates a directory that is writable by the image's user. */
  public void createWritableDirectory(String path) {
    UncheckedIo.run(() -> chown(Files.createDirectories(file(path))));
  }

  /** Copies a file into the image and makes the image's user its owner. */
  void add(Path original, String path) throws IOException {
    chown(Files.copy(original, file(path)));
  }

  private void chown(Path file) {
    HostCommand.of("chown", image.user(), file.toString()).run("change the owner of " + file);
  }

  /** Deletes the working directory. */
  public void delete() {
    HostCommand.of("rm", "-rf", "--one-file-system", folder.toString()).run("delete " + folder);
  }

  private String script(String name) {
    return folder.resolve(name).toString();
  }

  private Path root() {
    return folder.resolve("root");
  }
}
