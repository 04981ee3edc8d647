package dev.weir.engine.load.reader;

import dev.weir.contracts.query.FilePreview.FileNote;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Where the data of a file begins, and what its columns are called.
 *
 * @param line of the heading; 0 when there is none
 * @param firstLine before which there is no data
 * @param names of the columns, in order
 * @param notes about doubtful choices in finding it
 */
record Heading(long line, long firstLine, List<String> names, List<FileNote> notes) {

  boolean isThere() {
    return line > 0;
  }

  /**
   * Names that SQL can tell apart: a second one gets a number, a missing one is made up. Such a
   * name never displaces a name that the file has further right.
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

  /** Whether the value is a number, a boolean, a date or a time. */
  static boolean isTyped(String value) {
    return NumberText.plain(value, '.') != null
        || NumberText.plain(value, ',') != null
        || value.equalsIgnoreCase("true")
        || value.equalsIgnoreCase("false")
        || Moment.isMoment(value);
  }
}
