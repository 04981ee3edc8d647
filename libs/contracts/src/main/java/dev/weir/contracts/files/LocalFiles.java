package dev.weir.contracts.files;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Expands directories and globs on the local file system. Symbolic links are followed. */
public final class LocalFiles {
  private LocalFiles() {}

  /**
   * Returns the files that the sources name or select, in the order of the sources. A file that an
   * earlier source selected is not selected again.
   *
   * @param sources paths of files and directories, and globs
   * @param skipped receives the files that hold no data
   * @throws WeirException BAD_INPUT_FILE if a file is missing or unreadable, and as {@link
   *     FileSelection#files}
   */
  public static List<Path> expand(List<String> sources, SkippedFiles skipped) {
    List<Path> files = new ArrayList<>();
    Set<Path> seen = new HashSet<>();
    for (String source : sources) {
      // A shell that expands dir/* also lists the markers.
      if (sources.size() > 1 && SkippedFiles.isMarker(source) && Files.exists(Path.of(source))) {
        skipped.add(source);
        continue;
      }
      List<Path> selected =
          patternOf(source)
              .map(pattern -> select(source, pattern, skipped))
              .orElseGet(() -> List.of(Path.of(source)));
      for (Path file : selected) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
          throw unreadable(file);
        }
        if (seen.add(file.toAbsolutePath().normalize())) {
          files.add(file);
        } else {
          skipped.addRepeated(file.toString());
        }
      }
      FileSelection.requireFileCount(files.size());
    }
    if (files.isEmpty()) {
      throw skipped.nothingLeft();
    }
    return files;
  }

  /**
   * Returns the pattern of a directory or glob, or empty for the path of a single file. An existing
   * path is never read as a glob.
   */
  public static Optional<FilePattern> patternOf(String source) {
    Path path = Path.of(source);
    if (!source.isEmpty() && Files.isDirectory(path)) {
      return Optional.of(FilePattern.directory(source));
    }
    return Files.exists(path) || !FilePattern.isGlob(source)
        ? Optional.empty()
        : Optional.of(FilePattern.glob(source));
  }

  /** Returns the files that a pattern selects, as {@link FileSelection#files} does. */
  public static List<Path> select(String source, FilePattern pattern, SkippedFiles skipped) {
    FileSelection selection = new FileSelection(source, pattern, skipped);
    Path base = Path.of(pattern.base().isEmpty() ? "." : pattern.base());
    if (Files.isDirectory(base)) {
      try {
        Files.walkFileTree(
            base,
            Set.of(FileVisitOption.FOLLOW_LINKS),
            Integer.MAX_VALUE,
            new Visitor(base, selection));
      } catch (IOException failure) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "The files of " + source + " cannot be listed: " + failure.getMessage(),
            "Check the directory's permissions. Nothing was loaded.",
            failure);
      }
    }
    return selection.files().stream().map(Path::of).toList();
  }

  private static WeirException unreadable(Path file) {
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "File " + file + " does not exist or is not readable.",
        "Check the input file's path and permissions. Nothing was loaded.");
  }

  private static final class Visitor extends SimpleFileVisitor<Path> {
    private final Path base;
    private final FileSelection selection;

    Visitor(Path base, FileSelection selection) {
      this.base = base;
      this.selection = selection;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      return directory.equals(base) || selection.offerDirectory(relative(directory))
          ? FileVisitResult.CONTINUE
          : FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      // A dangling link or a pipe has no size, and must not be skipped as an empty file.
      boolean regular = attributes.isRegularFile();
      if (selection.offerFile(relative(file), regular ? attributes.size() : -1) && !regular) {
        throw unreadable(file);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path path, IOException failure) {
      if (!path.equals(base) && !selection.offerDirectory(relative(path))) {
        return FileVisitResult.CONTINUE;
      }
      throw failure instanceof FileSystemLoopException
          ? new WeirException(
              ErrorCode.BAD_INPUT_FILE,
              "The symbolic link " + path + " points to one of its parent directories.",
              "Remove the link, or use a glob that excludes it. Nothing was loaded.")
          : unreadable(path);
    }

    private String relative(Path path) {
      return base.relativize(path).toString().replace(File.separatorChar, '/');
    }
  }
}
