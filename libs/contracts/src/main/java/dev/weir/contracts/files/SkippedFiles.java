package dev.weir.contracts.files;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that a load leaves out because they hold no data or are repeated. Not thread-safe. */
public final class SkippedFiles {
  private static final int NAMES_SHOWN_MAX = 5;

  /** Names that Spark, Hadoop, Office and desktop systems create next to data files. */
  private static final Pattern MARKER =
      Pattern.compile(
          "_SUCCESS|_temporary|_(common_)?metadata|_(started|committed)_\\d+|.*\\.crc"
              + "|.*_\\$folder\\$|\\.DS_Store|\\._.*|__MACOSX|~\\$.*|Thumbs\\.db|desktop\\.ini");

  private final Set<String> paths = new TreeSet<>();
  private final Set<String> repeated = new TreeSet<>();

  /** Returns whether the last name of a path is that of a well-known marker file. */
  public static boolean isMarker(String path) {
    return MARKER.matcher(path.substring(path.lastIndexOf('/') + 1)).matches();
  }

  /** Returns whether a path in an archive is a marker file or lies in a marker directory. */
  public static boolean hasMarker(String path) {
    return Stream.of(path.split("/")).anyMatch(SkippedFiles::isMarker);
  }

  /** Follows Spark, for which a partition directory such as {@code _day=1} is not hidden. */
  static boolean isHidden(String name) {
    return name.startsWith(".") || (name.startsWith("_") && !name.contains("=")) || isMarker(name);
  }

  public void add(String path) {
    paths.add(path);
  }

  /** Records a file that an earlier source of the load has already selected. */
  public void addRepeated(String path) {
    repeated.add(path);
  }

  /** Returns the error for a load of which every file was skipped. */
  public WeirException nothingLeft() {
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "The load has no data file. " + String.join(" ", notes()),
        "Nothing was loaded. Specify the files that contain the rows.");
  }

  /** Returns the warnings that name the skipped files. */
  public List<String> notes() {
    return Stream.concat(
            note("Skipped as hidden, marker or empty", paths),
            note("Selected more than once, but loaded once", repeated))
        .toList();
  }

  private static Stream<String> note(String reason, Set<String> paths) {
    int more = paths.size() - NAMES_SHOWN_MAX;
    String names = String.join(", ", paths.stream().limit(NAMES_SHOWN_MAX).toList());
    return paths.isEmpty()
        ? Stream.empty()
        : Stream.of(reason + ": " + names + (more > 0 ? " and " + more + " more." : "."));
  }
}
