package dev.weir.content.dashboard;

import dev.weir.content.query.QuerySource;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.model.ModelField;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Derives labels from names, for the text of reports. It follows the main rules of the web UI's
 * {@code labels.ts}. Pure functions.
 */
final class Labels {
  private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.-]*");
  private static final Pattern BOUNDARY = Pattern.compile("[_.-]+|(?<=\\p{Ll})(?=\\p{Lu})");
  private static final Pattern ACRONYM = Pattern.compile("\\p{Lu}{2,3}|(?i:id)");

  private Labels() {}

  /** Returns {@code Category name} for {@code category.categoryName}. */
  static String of(String name) {
    if (!IDENTIFIER.matcher(name).matches()) {
      return name;
    }
    int dot = name.indexOf('.');
    String join = dot < 0 ? "" : words(name.substring(0, dot));
    String column = words(name.substring(dot + 1));
    String text = column.startsWith(join) ? column : (join + " " + column).strip();
    return text.isEmpty()
        ? name
        : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /** Returns the label of a field: the model's title, or else a label derived from its name. */
  static String of(QuerySource source, String field) {
    return source.findField(field).map(ModelField::title).orElseGet(() -> of(field));
  }

  static String of(Filter filter) {
    return filter.title() == null ? of(filter.name()) : filter.title();
  }

  private static String words(String name) {
    return BOUNDARY
        .splitAsStream(name)
        .filter(word -> !word.isEmpty())
        .map(
            word ->
                ACRONYM.matcher(word).matches()
                    ? word.toUpperCase(Locale.ROOT)
                    : word.toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(" "));
  }
}
