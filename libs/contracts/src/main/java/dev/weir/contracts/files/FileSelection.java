package dev.weir.contracts.files;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the files that one {@link FilePattern} selects from the listing of a directory or a
 * bucket. Paths are relative to the pattern's base and separated by slashes. Not thread-safe.
 */
public final class FileSelection {
  /** Maximum number of files in one load. */
  public static final int FILES_MAX = 1_000;

  /** Maximum number of files and directories that are examined for one pattern. */
  private static final int ENTRIES_MAX = 100_000;

  /** The transaction logs of Delta Lake and Hudi tables. */
  private static final Set<String> TABLE_LOGS = Set.of("_delta_log", ".hoodie");

  private static final Pattern COMPRESSION = Pattern.compile("\\.(gz|zst|zstd)$");
  private static final Pattern EXTENSION = Pattern.compile("\\.[a-z][a-z0-9]{0,7}$");
  private static final Comparator<String> BYTE_ORDER =
      Comparator.comparing(path -> path.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  private final String source;
  private final FilePattern pattern;
  private final SkippedFiles skipped;
  private final List<String> files = new ArrayList<>();
  private int entries;

  /**
   * @param source the directory or glob as the user wrote it, for messages
   * @param skipped receives the matching files that hold no data
   */
  public FileSelection(String source, FilePattern pattern, SkippedFiles skipped) {
    this.source = source;
    this.pattern = pattern;
    this.skipped = skipped;
  }

  /**
   * @throws WeirException BAD_REQUEST if the count exceeds the limit for one load
   */
  public static void requireFileCount(int count) {
    if (count > FILES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A load can have at most " + FILES_MAX + " files.",
          "Nothing was loaded. Split the files into several loads, for example by subdirectory.");
    }
  }

  /** Returns whether a directory has to be listed. */
  boolean offerDirectory(String path) {
    List<String> names = examine(path);
    return pattern.mayMatchBelow(names) && !skipIfHidden(names, true);
  }

  /**
   * Selects a file if it matches and holds data.
   *
   * @return whether the file was selected
   * @throws WeirException BAD_REQUEST if a limit is exceeded, BAD_INPUT_FILE if the file belongs to
   *     the transaction log of a table
   */
  public boolean offerFile(String path, long bytes) {
    List<String> names = examine(path);
    if (!pattern.matches(names) || skipIfHidden(names, false)) {
      return false;
    }
    if (bytes == 0) {
      skipped.add(pattern.base() + path);
      return false;
    }
    files.add(pattern.base() + path);
    requireFileCount(files.size());
    return true;
  }

  private List<String> examine(String path) {
    if (++entries > ENTRIES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          String.format(
              Locale.ROOT, "%s requires listing more than %,d files", source, ENTRIES_MAX),
          "Nothing was loaded. Start the pattern with a more specific directory.");
    }
    List<String> names = List.of(path.split("/"));
    for (int i = 0; i < names.size(); i++) {
      if (TABLE_LOGS.contains(names.get(i)) && pattern.mayMatchBelow(names.subList(0, i))) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "%s includes a Delta Lake or Hudi table (%s%s), whose files may contain deleted rows"
                .formatted(source, pattern.base(), String.join("/", names.subList(0, i + 1))),
            "Nothing was loaded. Export the table's current rows to Parquet, and load those.");
      }
    }
    return names;
  }

  /** Records the first hidden name of a path as skipped, and returns whether there is one. */
  private boolean skipIfHidden(List<String> names, boolean directory) {
    for (int i = 0; i < names.size(); i++) {
      if (SkippedFiles.isHidden(names.get(i)) && !pattern.requests(names.get(i))) {
        String end = directory || i < names.size() - 1 ? "/" : "";
        skipped.add(pattern.base() + String.join("/", names.subList(0, i + 1)) + end);
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the selected paths, including the pattern's base, in the order of their UTF-8 bytes.
   *
   * @throws WeirException BAD_INPUT_FILE if there are none, or if their extensions differ although
   *     the pattern did not ask for that
   */
  public List<String> files() {
    if (files.isEmpty()) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          ("No data file matches " + source + ". " + String.join(" ", skipped.notes())).strip(),
          "Nothing was loaded. Check the path. In a glob, ** matches any number of directories.");
    }
    List<String> sorted = files.stream().sorted(BYTE_ORDER).toList();
    if (!pattern.selectsExtension()) {
      requireOneExtension(sorted);
    }
    return sorted;
  }

  /** Rejects a stray file such as a README, which could otherwise be read as rows of text. */
  private void requireOneExtension(List<String> paths) {
    String first = paths.getFirst();
    for (String path : paths) {
      if (!extension(path).equals(extension(first))) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "%s has files of different types, such as %s and %s".formatted(source, first, path),
            "Nothing was loaded. Select the files by extension, with a glob such as '%s/**/*.csv'."
                .formatted(source.replaceFirst("/+$", "")));
      }
    }
  }

  private static String extension(String path) {
    Matcher extension =
        EXTENSION.matcher(COMPRESSION.matcher(path.toLowerCase(Locale.ROOT)).replaceFirst(""));
    return extension.find() ? extension.group() : "";
  }
}
