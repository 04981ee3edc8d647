package dev.weir.formats;

import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.value.NumberParser;
import dev.weir.formats.value.ParsedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The column names of a file and the position where its data starts.
 *
 * @param line the header's line number; 0 if there is no header
 * @param firstLine the first line that can contain data
 * @param names the column names, in order
 * @param sparseColumns the indexes of the columns that data rows often leave empty
 * @param notes warnings about uncertain header detection
 */
record FileHeader(
    long line,
    long firstLine,
    List<String> names,
    Set<Integer> sparseColumns,
    List<FileNote> notes) {
  static final FileHeader EMPTY = new FileHeader(0, 1, List.of(), Set.of(), List.of());

  boolean isPresent() {
    return line > 0;
  }

  /**
   * Makes column names unique, ignoring case. A duplicate name gets a numeric suffix, and an empty
   * name is replaced by a generated one. New names never collide with a name that appears later in
   * the header.
   */
  static List<String> unique(List<String> given) {
    Set<String> own = new HashSet<>();
    given.forEach(name -> own.add(name.toLowerCase(Locale.ROOT)));
    List<String> names = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (String each : given) {
      String name = each;
      if (each.isEmpty() || !taken.add(each.toLowerCase(Locale.ROOT))) {
        String base = each.isEmpty() ? "column" + names.size() : each;
        name = base;
        for (int i = 1; !own.add(name.toLowerCase(Locale.ROOT)); i++) {
          name = base + "_" + i;
        }
      }
      names.add(name);
    }
    return List.copyOf(names);
  }

  /** Returns whether the value is a number, a boolean, a date or a time. */
  static boolean isTyped(String value) {
    return NumberParser.normalize(value, '.') != null
        || NumberParser.normalize(value, ',') != null
        || value.equalsIgnoreCase("true")
        || value.equalsIgnoreCase("false")
        || ParsedDateTime.isDateTime(value);
  }
}
