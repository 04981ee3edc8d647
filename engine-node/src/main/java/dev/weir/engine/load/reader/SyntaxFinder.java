package dev.weir.engine.load.reader;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds out how a text marks its values: by the delimiter with which most rows have the same number
 * of them. Stateless.
 */
final class SyntaxFinder {
  /** The rarer one is in plain text, the more it tells. */
  private static final List<String> DELIMITERS = List.of("\t", "|", ";", ",");

  private static final int ROWS_MAX = 1_000;

  private SyntaxFinder() {}

  /** Rows of a sample as one syntax reads them; {@code share} of them have the usual size. */
  private record Trial(CsvSyntax syntax, List<SampleRow> rows, double share, int width) {
    boolean isBetterThan(Trial other) {
      return width > 1 && (other.width < 2 || share > other.share);
    }
  }

  /**
   * @param given what was said; only the rest is found out
   * @param isDelimiterGiven whether the delimiter was said
   */
  static CsvSyntax find(String sample, CsvSyntax given, boolean isDelimiterGiven) {
    Trial best = null;
    for (String delimiter : isDelimiterGiven ? List.of(given.delimiter()) : DELIMITERS) {
      for (CsvSyntax syntax : quotings(sample, given.withDelimiter(delimiter))) {
        Trial trial = attempt(sample, syntax);
        if (best == null || trial.isBetterThan(best)) {
          best = trial;
        }
      }
    }
    if (best == null || best.width < 2 && !isDelimiterGiven) {
      return given;
    }
    return best.syntax.withPadded(isPadded(sample, best.syntax));
  }

  /** The usual quotes first; others only where the text has them. */
  private static List<CsvSyntax> quotings(String sample, CsvSyntax syntax) {
    List<CsvSyntax> all = new ArrayList<>(List.of(syntax));
    if (syntax.quote() != '"' || syntax.escape() != '"') {
      return all;
    }
    if (sample.contains("\\\"")) {
      all.add(new CsvSyntax(syntax.delimiter(), '"', '\\', syntax.comment(), false));
    }
    if (isInApostrophes(sample, syntax.delimiter())) {
      all.addFirst(new CsvSyntax(syntax.delimiter(), '\'', '\'', syntax.comment(), false));
    }
    return all;
  }

  /** Whether values begin and end with apostrophes, as often the one as the other. */
  private static boolean isInApostrophes(String sample, String delimiter) {
    int begun = count(sample, delimiter + "'") + count(sample, "\n'");
    int ended = count(sample, "'" + delimiter) + count(sample, "'\n") + count(sample, "'\r");
    return begun > 0 && Math.abs(begun - ended) <= 1 && sample.indexOf('"') < 0;
  }

  private static int count(String text, String part) {
    int count = 0;
    for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length())) {
      count++;
    }
    return count;
  }

  private static Trial attempt(String sample, CsvSyntax syntax) {
    List<SampleRow> rows = new ArrayList<>();
    int faults = 0;
    try (CsvParser parser = new CsvParser(new StringReader(sample), syntax)) {
      while (rows.size() + faults < ROWS_MAX && parser.next()) {
        if (parser.fault() != null) {
          faults++;
        } else if (!parser.isBlank()) {
          rows.add(SampleRow.of(parser));
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    Map<Integer, Integer> sizes = new HashMap<>();
    rows.forEach(row -> sizes.merge(row.size(), 1, Integer::sum));
    int width = usual(sizes);
    double share = sizes.getOrDefault(width, 0) / (double) Math.max(1, rows.size() + faults);
    return new Trial(syntax, rows, share, width);
  }

  /** The most frequent size; of two the larger. */
  static int usual(Map<Integer, Integer> sizes) {
    int usual = 1;
    int count = 0;
    for (Map.Entry<Integer, Integer> size : sizes.entrySet()) {
      boolean more = size.getValue() > count || size.getValue() == count && size.getKey() > usual;
      if (more) {
        usual = size.getKey();
        count = size.getValue();
      }
    }
    return usual;
  }

  /** Whether a blank follows every delimiter. */
  private static boolean isPadded(String sample, CsvSyntax syntax) {
    int padded = 0;
    try (CsvParser parser = new CsvParser(new StringReader(sample), syntax)) {
      for (int row = 0; row < ROWS_MAX && parser.next(); row++) {
        for (int i = 1; i < parser.size(); i++) {
          if (parser.isMissing(i) || parser.isQuoted(i)) {
            continue;
          }
          if (!parser.value(i).startsWith(" ")) {
            return false;
          }
          padded++;
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return padded > 0;
  }
}
