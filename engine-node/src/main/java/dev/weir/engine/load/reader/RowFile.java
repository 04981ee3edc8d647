package dev.weir.engine.load.reader;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import dev.weir.engine.load.reader.RowConverter.Fault;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A file of delimited text, a sheet or a file of JSON. How it is written is found out once, from
 * all of it; then it is copied in one plain form, which the SQL engine reads without any guess. Not
 * thread-safe.
 */
public final class RowFile {
  private static final int ROW_SHOWN_MAX = 1_000;

  /** Unreadable rows that a preview lists. */
  private static final int FAULTS_MAX = 20;

  /** A malformed row with more rows below it is not the start of a footer. */
  private static final int FOOTER_ROWS_MAX = 5;

  private final RowOrigin origin;
  private final TextOptions options;
  private final Heading heading;
  private final Faults faults;
  private @Nullable FileStudy study;
  private List<RowFile> siblings = List.of();
  private List<FileNote> formatNotes = List.of();
  private List<FileNote> rowNotes = List.of();
  private long copiedRows;

  private RowFile(RowOrigin origin, TextOptions options, Heading heading, Faults faults) {
    if (heading.names().isEmpty()) {
      throw new WeirException(ErrorCode.BAD_INPUT_FILE, "the file is empty", "Nothing was loaded.");
    }
    this.origin = origin;
    this.options = options;
    this.heading = heading;
    this.faults = faults;
  }

  /** What becomes of rows that cannot be read. */
  public enum Faults {
    /** The first one refuses the file. */
    REFUSE,
    /** They are left out and counted. */
    PUT_ASIDE,
    /** They are told, in a preview. */
    TELL
  }

  /** Takes rows that are left out. */
  @FunctionalInterface
  public interface Rejects {
    /**
     * @param column empty when the whole row is meant
     * @throws WeirException to refuse the file
     */
    void add(long line, String column, String reason, String row) throws IOException;
  }

  /**
   * Looks at the start of a file of delimited text.
   *
   * @param known names, in lower case, that the columns probably have
   * @throws WeirException BAD_INPUT_FILE, BAD_REQUEST
   */
  public static RowFile open(Path file, TextOptions options, Set<String> known, Faults faults) {
    try {
      return of(TextRows.of(file, options), options, known, faults);
    } catch (IOException failure) {
      throw Unreadable.because(failure, null);
    }
  }

  /** Looks at the start of a sheet of a workbook; as {@link #open}. */
  public static RowFile openWorkbook(
      Path file, TextOptions options, Set<String> known, Faults faults) {
    try {
      return of(Workbook.of(file, options), options, known, faults);
    } catch (IOException failure) {
      throw Workbook.damaged(failure);
    }
  }

  /**
   * Looks at the keys of a file of JSON; as {@link #open}.
   *
   * @param partial whether this is only the first part of a file, which may end inside an object
   */
  public static RowFile openJson(Path file, TextOptions options, Faults faults, boolean partial) {
    try {
      JsonObjects objects = JsonObjects.of(file, options, partial);
      return new RowFile(objects, options, new Heading(0, 0, objects.names(), List.of()), faults);
    } catch (IOException failure) {
      throw Unreadable.because(failure, null);
    }
  }

  private static RowFile of(
      RowOrigin origin, TextOptions options, Set<String> known, Faults faults) {
    try {
      return new RowFile(origin, options, HeaderSearch.find(origin, known, options), faults);
    } catch (IOException failure) {
      throw origin.unreadable(failure);
    }
  }

  /** Names of the sheets of a workbook; empty for a text. */
  public List<String> sheets() {
    return origin instanceof Workbook book ? book.sheets() : List.of();
  }

  /** Names of the columns, in order; made up when the file has none. */
  public List<String> names() {
    return heading.names();
  }

  /** Whether the names are from the file. */
  public boolean isNamed() {
    return heading.isThere() || origin.isTyped();
  }

  /** Whether there is more than the names of columns. */
  public boolean hasRows() {
    return study().rowCount() > 0;
  }

  /** Whether a column has lists or objects of JSON. */
  public boolean isNested(int column) {
    return study().columns().get(column).isNested();
  }

  /** Whether a column has any value, without which its type is unknown. */
  public boolean hasValues(int column) {
    return study().columns().get(column).count() > 0;
  }

  /** The SQL type that the values of a column have. */
  public String inferType(int column) {
    return choice(List.of()).inferType(study().columns().get(column));
  }

  /**
   * A warning that a column of this file makes the column of the load text.
   *
   * @param otherType the type of the column in the file {@code otherFile}
   * @return null if the values are codes with leading zeros, or {@link #notes} has a warning
   */
  public @Nullable FileNote explainText(int column, String otherType, String otherFile) {
    return choice(List.of())
        .explainText(names().get(column), study().columns().get(column), otherType, otherFile);
  }

  /** Lets the other files of the load settle the decimal signs and date orders left open here. */
  public void consult(List<RowFile> files) {
    siblings = files;
  }

  /** What was said or found out, so that the same can be said the next time. */
  public Map<FileOption, String> found() {
    Map<FileOption, String> found = new EnumMap<>(FileOption.class);
    found.putAll(origin.found());
    if (!origin.isTyped()) {
      found.put(FileOption.HEADER, Boolean.toString(isNamed()));
    }
    long above = heading.isThere() ? heading.line() - 1 : heading.firstLine() - 1;
    if (above > 0) {
      found.put(FileOption.SKIP, Long.toString(above));
    }
    return found;
  }

  /** What the sender should know, as far as it was found out by now. */
  public List<FileNote> notes() {
    List<FileNote> notes = new ArrayList<>(origin.notes());
    notes.addAll(heading.notes());
    if (study != null) {
      notes.addAll(study.notes());
    }
    notes.addAll(formatNotes);
    notes.addAll(rowNotes);
    return notes;
  }

  /**
   * How the columns are read. Looks at every value of the file.
   *
   * @param types SQL types of the table's columns in the order of the file's; null: the values
   *     decide
   * @param inferred whether the types were inferred from the files of this load
   * @throws WeirException BAD_INPUT_FILE for the first row that cannot be understood, unless such
   *     rows are put aside
   */
  public List<ColumnFormat> formats(List<@Nullable String> types, boolean inferred) {
    List<ColumnStudy> columns = study().columns();
    FormatChoice choice = choice(siblings);
    List<ColumnFormat> formats = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      formats.add(choice.of(names().get(i), columns.get(i), types.get(i), inferred));
    }
    formatNotes = choice.notes();
    return formats;
  }

  private FormatChoice choice(List<RowFile> others) {
    // Files with another delimiter come from another program, and prove nothing about this file.
    Evidence ofLoad =
        Evidence.agreed(
            others.stream()
                .filter(other -> other.origin.delimiter().equals(origin.delimiter()))
                .map(other -> other.study().evidence())
                .toList());
    return new FormatChoice(options, study(), ofLoad, origin.delimiter());
  }

  private FileStudy study() {
    if (study == null) {
      try {
        study = FileStudy.of(origin, heading, options, this::refuse);
      } catch (IOException failure) {
        throw origin.unreadable(failure);
      }
    }
    return study;
  }

  private DataRows rows() throws IOException {
    return new DataRows(origin, heading, options, study().end());
  }

  private void refuse(DataRows rows, Fault fault, @Nullable String nullOption) throws IOException {
    if (faults == Faults.REFUSE) {
      String message = Notes.place(rows.row().line(), fault.column()) + fault.reason();
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          message,
          "Nothing was loaded. Correct the line, or load the others with "
              + FileOption.ON_ERROR.with("report", options.tool())
              + "."
              + advice(rows, nullOption));
    }
  }

  /** A more specific option than leaving out unreadable rows. Consumes the rows. */
  private String advice(DataRows rows, @Nullable String nullOption) throws IOException {
    FileOption.Tool tool = options.tool();
    DoubtfulRows.Doubt doubt = study == null ? null : study.doubts().find(rows.row().line());
    if (doubt != null) {
      return " It looks like " + doubt.kind() + ". " + doubt.advice(tool);
    }
    if (nullOption != null) {
      return " If the value stands for NULL, specify " + nullOption + ".";
    }
    if (rows.row().value(0).startsWith("#") && options.comment() == null) {
      return " Comment lines are left out with " + FileOption.COMMENT.with("#", tool) + ".";
    }
    boolean isShort = rows.row().size() < names().size() && rows.row().fault() == null;
    long footer = isShort ? rows.countRemaining(FOOTER_ROWS_MAX) + 1 : Long.MAX_VALUE;
    return footer > FOOTER_ROWS_MAX
        ? ""
        : " If a footer begins here, leave it out with "
            + FileOption.SKIP_FOOTER.with(Long.toString(options.skipFooter() + footer), tool)
            + ".";
  }

  /**
   * The first rows as they would be loaded. What is wrong with any row is told in {@link #notes}.
   *
   * @param types as for {@link #formats}
   */
  public List<List<@Nullable String>> preview(List<@Nullable String> types, int rowsMax) {
    RowConverter converter = new RowConverter(names(), formats(types, false), options);
    List<List<@Nullable String>> first = new ArrayList<>();
    List<FileNote> notes = new ArrayList<>();
    try (DataRows rows = rows()) {
      while (notes.size() < FAULTS_MAX && rows.next()) {
        Fault fault = converter.convert(rows);
        if (fault != null) {
          String place = Notes.place(rows.row().line(), fault.column());
          notes.add(Notes.refusal(place + fault.reason(), FileOption.ON_ERROR));
          if (options.rejectRows()) {
            study().doubts().reject(rows.row().line());
          }
        } else if (first.size() < rowsMax) {
          first.add(new ArrayList<>(converter.values()));
        }
      }
    } catch (IOException failure) {
      throw origin.unreadable(failure);
    }
    notes.addAll(converter.losses());
    rowNotes = notes;
    return first;
  }

  /**
   * Writes the columns with lists and objects as one JSON object for each row, from which their
   * types are inferred. A key is {@code c} and the index of its column.
   */
  public void copyNested(Path to) throws IOException {
    int[] nested = IntStream.range(0, names().size()).filter(this::isNested).toArray();
    try (Writer out = Files.newBufferedWriter(to);
        DataRows rows = rows()) {
      while (rows.next()) {
        StringJoiner object = new StringJoiner(",", "{", "}\n");
        for (int i : nested) {
          String value = rows.bare(i);
          boolean missing = value.isEmpty() || options.missing().contains(value);
          String json = rows.row().isQuoted(i) ? "\"text\"" : value;
          object.add("\"c" + i + "\":" + (missing ? "null" : json));
        }
        out.write(object.toString());
      }
    }
  }

  /**
   * Copies the rows as UTF-8: every value in quotes, a missing one without; the number of the row
   * from 0 and its line first.
   *
   * @return characters of the longest row
   * @throws WeirException BAD_INPUT_FILE for the first row that cannot be read, unless such rows
   *     are put aside
   */
  public int copy(List<ColumnFormat> formats, Path to, Rejects rejects) throws IOException {
    for (FileNote note : formatNotes) {
      if (note.refuses()) {
        throw new WeirException(ErrorCode.BAD_INPUT_FILE, note.message(), "Nothing was loaded.");
      }
    }
    RowConverter converter = new RowConverter(names(), formats, options);
    StringBuilder text = new StringBuilder();
    int longest = 0;
    copiedRows = 0;
    try (Writer out = Files.newBufferedWriter(to);
        DataRows rows = rows()) {
      while (rows.next()) {
        long line = rows.row().line();
        Fault fault = converter.convert(rows);
        if (fault != null) {
          refuse(rows, fault, converter.advice(rows, fault));
          rejects.add(line, fault.column(), fault.reason(), rows.row().row(ROW_SHOWN_MAX));
          study().doubts().reject(line);
          continue;
        }
        text.setLength(0);
        text.append(copiedRows++).append(',').append(line);
        for (String value : converter.values()) {
          text.append(',');
          if (value != null) {
            text.append('"').append(value.replace("\"", "\"\"")).append('"');
          }
        }
        out.append(text).append('\n');
        longest = Math.max(longest, text.length());
      }
    }
    rowNotes = converter.losses();
    return longest;
  }

  /** The number of rows that {@link #copy} has written. */
  public long copiedRows() {
    return copiedRows;
  }
}
