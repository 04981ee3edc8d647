package dev.weir.datadir.backup;

import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private directory for temporary files, which is deleted when it is closed. */
public record ScratchDirectory(Path path) implements AutoCloseable {
  /** Creates a new directory in {@code parent}, which is created if it is missing. */
  public static ScratchDirectory create(Path parent) throws IOException {
    return new ScratchDirectory(
        Files.createTempDirectory(Files.createDirectories(parent), "backup-"));
  }

  @Override
  public void close() throws IOException {
    FileTrees.delete(path);
  }
}
