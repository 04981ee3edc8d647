package dev.weir.dist;

import dev.weir.e2e.cluster.image.Image;
import dev.weir.e2e.cluster.image.Layer;
import dev.weir.e2e.cluster.process.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The files of an image in a folder, as a container would see them, so that what is in it can be
 * run without a container runtime. Needs root.
 *
 * @param image whose files they are
 * @param folder with everything; theirs is below it
 */
public record UnpackedImage(Image image, Path folder) {
  /** A bucket that what runs finds in its network, as URL with keys. */
  static final String BUCKET = "http://training:only-for-training@127.0.0.1:9000/weir";

  private static final String ISOLATED = "isolated.sh";
  private static final String CONTAINER = "container.sh";

  /** Unpacks an image into an empty folder. */
  public static UnpackedImage into(Path folder, Image image) throws IOException {
    UnpackedImage unpacked = new UnpackedImage(image, folder);
    Files.createDirectory(unpacked.root());
    for (Layer layer : image.layers()) {
      Command.of("tar", "--extract", "--file", layer.tar().toString())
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
   * The image's own program with its user and its environment, in a network of its own.
   *
   * @param minio an object store's program, of this machine
   * @param variables more of them
   */
  public Command program(Path minio, Map<String, String> variables) {
    return started(
        Command.of("unshare", "--net"), List.of(script(ISOLATED), minio.toString()), variables);
  }

  /**
   * The image's own program with its user and its environment, in this machine's network.
   *
   * @param variables more of them
   */
  Command program(Map<String, String> variables) {
    return started(Command.of("unshare"), List.of(script(CONTAINER)), variables);
  }

  private Command started(Command unshare, List<String> script, Map<String, String> variables) {
    Command command =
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

  /** Where a file of the image lies on this machine. */
  public Path file(String path) {
    return root().resolve(path);
  }

  /** Makes a folder that the image's user may write to. */
  public void writable(String path) {
    try {
      give(Files.createDirectories(file(path)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds a copy of a file that belongs to the image's user. */
  void add(Path original, String path) throws IOException {
    give(Files.copy(original, file(path)));
  }

  private void give(Path file) {
    Command.of("chown", image.user(), file.toString()).run("give away " + file);
  }

  /** Deletes everything. */
  public void delete() {
    Command.of("rm", "-rf", "--one-file-system", folder.toString()).run("delete " + folder);
  }

  private String script(String name) {
    return folder.resolve(name).toString();
  }

  private Path root() {
    return folder.resolve("root");
  }
}
