package dev.weir.server.resources;

import dev.weir.apply.LoadFileFetcher;
import dev.weir.apply.npm.FetchedFile;
import dev.weir.apply.npm.NpmFileCache;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.table.LoadLocation;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a source in the {@code load} field of a Table resource to a local file, downloading it
 * if necessary.
 */
public final class SourceFiles implements LoadFileFetcher {
  private final NpmFileCache npm;

  public SourceFiles(NpmFileCache npm) {
    this.npm = npm;
  }

  @Override
  public FetchedFile fetch(
      LoadLocation.External location, String source, @Nullable String resourceFile) {
    Path file =
        switch (location) {
          case LoadLocation.NpmFile target -> npm.fetch(source);
          case LoadLocation.LocalFile target -> resolveRelative(target.path(), resourceFile);
        };
    return new FetchedFile(file, false);
  }

  private static Path resolveRelative(String path, @Nullable String resourceFile) {
    if (resourceFile == null) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The source "
              + path
              + " is a relative path, but the resource was not applied from a file.",
          "Apply the Table from a file with ./weir apply -f.");
    }
    return Path.of(resourceFile).resolveSibling(path);
  }
}
