package dev.weir.formats;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.source.CsvSyntaxDetector;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.SampleRow;
import dev.weir.formats.source.TextOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the header among the first rows of a file. Lines above the header are treated as titles and
 * comments.
 */
final class HeaderDetector {
  private static final int SEARCHED_MAX = 100;
  private static final int TITLES_MAX = 5;
  private static final int NONE = -1;

  private final RowOrigin origin;
  private final List<SampleRow> rows;
  private final Set<String> known;
  private final TextOptions options;
  private final int width;

  private HeaderDetector(
      RowOrigin origin, List<SampleRow> rows, Set<String> known, TextOptions options) {
    this.origin = origin;
    this.rows = rows;
    this.known = known;
    this.options = options;
    Map<Integer, Integer> sizes = new HashMap<>();
    rows.forEach(row -> sizes.merge(row.size(), 1, Integer::sum));
    this.width = CsvSyntaxDetector.mostCommonWidth(sizes);
  }

  /**
   * @param known the expected column names, in lower case
   * @throws WeirException BAD_INPUT_FILE if the header line given in the options is empty
   */
  static FileHeader find(RowOrigin origin, Set<String> known, TextOptions options)
      throws IOException {
    int line = options.headerLine();
    List<SampleRow> sample = origin.sample(Math.max(0, line - 1));
    if (line > 0) {
      if (sample.isEmpty() || sample.getFirst().line() != line) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "line " + line + " is empty or skipped, so it cannot be the header",
            "Nothing was loaded. Correct " + FileOption.HEADER_LINE.name(options.tool()) + ".");
      }
      return new HeaderDetector(origin, sample, known, options).headerAt(0, List.of());
    }
    List<SampleRow> rows = sample.stream().filter(row -> !row.isSeparatorLine()).toList();
    return rows.isEmpty()
        ? FileHeader.EMPTY
        : new HeaderDetector(origin, rows, known, options).find();
  }

  private FileHeader find() throws IOException {
    int first = firstCandidate();
    if (Boolean.FALSE.equals(options.header())) {
      return withoutHeader(first);
    }
    int named = matchKnownNames();
    if (named != NONE) {
      return headerAt(named, skippedLineNotes(named, true, false));
    }
    int found = belowTitles(first);
    if (found == NONE && first > 0 && isHashHeader(first - 1)) {
      found = first - 1;
    }
    if (found == NONE && (options.header() != null || looksLikeHeader(first))) {
      found = first;
    }
    if (found == NONE) {
      return withoutHeader(first);
    }
    List<FileNote> notes = new ArrayList<>(skippedLineNotes(found, true, !isAboveTyped(found)));
    if (options.header() == null) {
      notes.addAll(valueAsNameErrors(rows.get(found)));
    }
    return headerAt(found, notes);
  }

  private FileHeader headerAt(int index, List<FileNote> notes) throws IOException {
    SampleRow row = rows.get(index);
    // An empty last cell is either a trailing delimiter on every row or an unnamed last column.
    boolean trailingDelimiter =
        row.size() > 1 && row.values().getLast().isEmpty() && !usesLastColumn(row);
    List<String> names =
        FileHeader.unique(row.values().subList(0, row.size() - (trailingDelimiter ? 1 : 0)));
    return new FileHeader(row.line(), row.line() + 1, names, findSparseColumns(index + 1), notes);
  }

  /** Returns the columns that at least a quarter of the sampled data rows leave empty. */
  private Set<Integer> findSparseColumns(int start) {
    List<SampleRow> data =
        rows.subList(start, rows.size()).stream()
            .filter(row -> row.size() == width)
            .filter(row -> row.values().stream().noneMatch(TotalsLabel::isCandidate))
            .toList();
    Set<Integer> sparse = new HashSet<>();
    for (int i = 0; i < width; i++) {
      int column = i;
      long empty = data.stream().filter(row -> row.values().get(column).isEmpty()).count();
      if (empty > 0 && empty * 4 >= data.size()) {
        sparse.add(column);
      }
    }
    return sparse;
  }

  private boolean usesLastColumn(SampleRow header) throws IOException {
    if (header.size() != width) {
      return false;
    }
    try (RowCursor all = origin.open(header.line() - 1, width)) {
      while (all.next()) {
        if (all.size() == width && all.fault() == null && !all.value(width - 1).isBlank()) {
          return true;
        }
      }
    }
    return false;
  }

  private FileHeader withoutHeader(int first) {
    int start = first;
    // In a file without a header, the short rows at the top are treated as data rows with missing
    // values, not as title lines.
    while (start > 0 && isSparseData(rows.get(start - 1), rows.get(first))) {
      start--;
    }
    return new FileHeader(
        0,
        rows.get(start).line(),
        IntStream.range(0, width).mapToObj(index -> "column" + index).toList(),
        findSparseColumns(start),
        skippedLineNotes(start, false, false));
  }

  private boolean isSparseData(SampleRow row, SampleRow data) {
    return row.size() == width
        && data.size() == width
        && !row.values().getFirst().startsWith("#")
        && IntStream.range(0, width)
            .filter(i -> !row.values().get(i).isEmpty())
            .allMatch(
                i ->
                    FileHeader.isTyped(row.values().get(i))
                        == FileHeader.isTyped(data.values().get(i)));
  }

  /**
   * Returns an error about the first skipped line that is shaped like data, or else a warning about
   * the first that is more than a title.
   *
   * @param index the index of the header, or of the first data row
   * @param uncertain whether the header was identified only by its position
   */
  private List<FileNote> skippedLineNotes(int index, boolean header, boolean uncertain) {
    List<FileNote> notes = new ArrayList<>();
    String skip = Long.toString(rows.get(index).line() - 1);
    // In a single column with a remark beside it, every row above the remark looks like a title.
    List<SampleRow> below = rows.subList(index + 1, rows.size());
    boolean singleColumn =
        (uncertain || !header)
            && below.stream().filter(row -> row.nonEmptyCount() == 1).count() * 2 >= below.size();
    for (SampleRow row : rows.subList(0, index)) {
      int values = row.nonEmptyCount();
      boolean comment = row.isComment(width);
      boolean likeData =
          header
              ? row.size() == width && values > 1 && values * 2 > width
              : values > 1 || FileHeader.isTyped(row.values().getFirst());
      String place =
          FileNotes.positionPrefix(row.line(), "")
              + FileNotes.quoted(String.join(", ", row.values()))
              + " is above the "
              + (header ? "header" : "data");
      String advice =
          ". Confirm this with %s, or make it the header with %s."
              .formatted(
                  FileOption.SKIP.with(skip, options.tool()),
                  FileOption.HEADER_LINE.with(Long.toString(row.line()), options.tool()));
      if (comment
          ? (uncertain || !header) && row.size() == width && values == width
          : likeData || singleColumn) {
        return List.of(
            FileNotes.error(place + " and would be left out" + advice, FileOption.SKIP, skip));
      }
      if (notes.isEmpty() && !comment && (values > 1 || !header)) {
        notes.add(FileNotes.warning(place + " and is left out" + advice, FileOption.HEADER_LINE));
      }
    }
    return notes;
  }

  /**
   * Returns an error if at least half of the header's cells are numbers or dates, as in a data row.
   */
  private List<FileNote> valueAsNameErrors(SampleRow header) {
    List<String> values = header.values().stream().filter(HeaderDetector::isValue).toList();
    if (values.size() * 2 < header.nonEmptyCount()) {
      return List.of();
    }
    return List.of(
        FileNotes.error(
            "%s%s could be a value or the name of a column. Specify %s or %s."
                .formatted(
                    FileNotes.positionPrefix(header.line(), ""),
                    FileNotes.quoted(values.isEmpty() ? "" : values.getFirst()),
                    FileOption.HEADER.with("true", options.tool()),
                    FileOption.HEADER.with("false", options.tool())),
            FileOption.HEADER));
  }

  /**
   * Returns the index of the first row that could be the header or data: it has the usual width and
   * is not a title or comment.
   */
  private int firstCandidate() {
    for (int i = 0; i < Math.min(SEARCHED_MAX, rows.size()); i++) {
      SampleRow row = rows.get(i);
      boolean title = width > 2 && row.nonEmptyCount() == 1 && i + 1 < rows.size();
      if (row.size() == width && !title && !row.isComment(width)) {
        return i;
      }
    }
    return 0;
  }

  /**
   * Returns the index of the row that contains the most expected column names, or NONE. A row that
   * contains only some of them counts only if no row above it could be data, because a data value
   * may happen to equal a column name.
   */
  private int matchKnownNames() {
    int best = NONE;
    long most = 0;
    boolean titles = true;
    for (int i = 0; i < Math.min(SEARCHED_MAX, rows.size()); i++) {
      SampleRow row = rows.get(i);
      long count = countKnown(row);
      boolean all = count > 1 && count == row.nonEmptyCount();
      boolean half = titles && (count * 2 >= row.nonEmptyCount() || count * 2 >= known.size());
      if (count > most && (all || half)) {
        best = i;
        most = count;
      }
      boolean sparse = row.nonEmptyCount() == 1 || row.nonEmptyCount() * 2 <= row.size();
      titles &= row.values().getFirst().startsWith("#") || (width > 1 && sparse);
    }
    return best;
  }

  private long countKnown(SampleRow row) {
    return row.values().stream()
        .map(value -> value.toLowerCase(Locale.ROOT))
        .distinct()
        .filter(known::contains)
        .count();
  }

  /** Returns the index of the header, which may be below a row of column group titles, or NONE. */
  private int belowTitles(int first) {
    for (int i = first; i < Math.min(rows.size() - 1, first + TITLES_MAX); i++) {
      if (isAboveTyped(i)) {
        return i;
      }
      if (rows.get(i).nonEmptyCount() * 2 > rows.get(i).size()) {
        return NONE;
      }
    }
    return NONE;
  }

  /** Returns whether a row that starts like a comment is the header, as in {@code # time,value}. */
  private boolean isHashHeader(int index) {
    SampleRow row = rows.get(index);
    return row.values().getFirst().startsWith("#")
        && row.size() == width
        && row.nonEmptyCount() == width
        && row.values().stream().noneMatch(HeaderDetector::isValue)
        && (known.isEmpty() || options.header() != null || countKnown(row) > 0)
        && isAboveTyped(index);
  }

  /** Returns whether the row has text above a column of numbers or dates. */
  private boolean isAboveTyped(int index) {
    SampleRow row = rows.get(index);
    return canBeHeader(index)
        && IntStream.range(0, row.size())
            .anyMatch(
                column ->
                    !FileHeader.isTyped(row.values().get(column))
                        && !row.values().get(column).isEmpty()
                        && isTyped(valuesBelow(index, column)));
  }

  /**
   * Returns whether the row could be a header. A row with duplicate names needs additional
   * evidence.
   */
  private boolean canBeHeader(int index) {
    SampleRow row = rows.get(index);
    List<String> names = row.values().stream().filter(value -> !value.isEmpty()).toList();
    if (new HashSet<>(names).size() == names.size()) {
      return true;
    }
    return (known.isEmpty() || countKnown(row) > 0)
        && names.stream().noneMatch(HeaderDetector::isValue)
        && names.stream()
            .noneMatch(name -> ColumnProfile.NULL_MARKERS.contains(name.toLowerCase(Locale.ROOT)))
        && IntStream.range(0, row.size())
            .noneMatch(column -> valuesBelow(index, column).contains(row.values().get(column)));
  }

  private static boolean isTyped(List<String> values) {
    return !values.isEmpty() && values.stream().allMatch(FileHeader::isTyped);
  }

  private List<String> valuesBelow(int index, int column) {
    return rows.subList(index + 1, rows.size()).stream()
        .filter(row -> column < row.size() && !row.values().get(column).isEmpty())
        .map(row -> row.values().get(column))
        .toList();
  }

  /**
   * Returns whether the first row looks like a header: each cell is above a text column, or is a
   * year above other numbers.
   */
  private boolean looksLikeHeader(int index) {
    SampleRow row = rows.get(index);
    for (int i = 0; i < row.size(); i++) {
      List<String> below = valuesBelow(index, i);
      String name = row.values().get(i);
      boolean year = isYear(name) && !below.stream().allMatch(HeaderDetector::isYear);
      if (isTyped(below) && !year) {
        return false;
      }
    }
    return canBeHeader(index);
  }

  /**
   * Returns whether the string is a number or a date. Years are excluded because they are common
   * column names.
   */
  private static boolean isValue(String text) {
    return FileHeader.isTyped(text) && !isYear(text);
  }

  private static boolean isYear(String value) {
    return value.matches("(1[89]|20|21)[0-9]{2}");
  }
}
