package dev.weir.formats.source;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects the CSV dialect of a file by choosing the delimiter that gives the most rows the same
 * number of values.
 */
public final class CsvSyntaxDetector {
  /**
   * Candidate delimiters, in order of preference. Characters that are rare in ordinary text come
   * first, because their presence is stronger evidence.
   */
  private static final List<String> DELIMITERS = List.of("\t", "|", ";", ",");

  private static final int ROWS_MAX = 1_000;

  private CsvSyntaxDetector() {}

  /**
   * The result of parsing the file's first rows with one candidate dialect. {@code width} is the
   * most common number of values per row, and {@code share} is the fraction of rows that have it.
   */
  private record Trial(CsvSyntax syntax, List<SampleRow> rows, double share, int width) {
    boolean isBetterThan(Trial other) {
      return width > 1 && (other.width < 2 || share > other.share);
    }
  }

  /**
   * @param given the user-specified settings; only the others are detected
   * @param isDelimiterGiven whether the user specified the delimiter
   */
  static CsvSyntax find(String sample, CsvSyntax given, boolean isDelimiterGiven) {
    Trial best = null;
    for (String delimiter : isDelimiterGiven ? List.of(given.delimiter()) : DELIMITERS) {
      for (CsvSyntax syntax : quotingCandidates(sample, given.withDelimiter(delimiter))) {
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

  /**
   * Returns the quoting styles to try: the default, and alternatives only if the sample shows signs
   * of them.
   */
  private static List<CsvSyntax> quotingCandidates(String sample, CsvSyntax syntax) {
    List<CsvSyntax> all = new ArrayList<>(List.of(syntax));
    if (syntax.quote() != '"' || syntax.escape() != '"') {
      return all;
    }
    if (sample.contains("\\\"")) {
      all.add(new CsvSyntax(syntax.delimiter(), '"', '\\', syntax.comment(), false));
    }
    if (isSingleQuoted(sample, syntax.delimiter())) {
      all.addFirst(new CsvSyntax(syntax.delimiter(), '\'', '\'', syntax.comment(), false));
    }
    return all;
  }

  /**
   * Returns whether values appear to be single-quoted, with about as many opening as closing
   * quotes.
   */
  private static boolean isSingleQuoted(String sample, String delimiter) {
    int opening = count(sample, delimiter + "'") + count(sample, "\n'");
    int closing = count(sample, "'" + delimiter) + count(sample, "'\n") + count(sample, "'\r");
    return opening > 0 && Math.abs(opening - closing) <= 1 && sample.indexOf('"') < 0;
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
    int width = mostCommonWidth(sizes);
    double share = sizes.getOrDefault(width, 0) / (double) Math.max(1, rows.size() + faults);
    return new Trial(syntax, rows, share, width);
  }

  /** Returns the most frequent number of values per row, preferring the larger number on a tie. */
  public static int mostCommonWidth(Map<Integer, Integer> sizes) {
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

  /** Returns whether a space follows every delimiter. */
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
