package dev.weir.formats;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.RowConverter.Fault;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.ReadFailures;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.TextOptions;
import dev.weir.formats.source.TextRows;
import dev.weir.formats.source.TextSource;
import dev.weir.types.TargetColumn;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A delimited text file, workbook sheet or JSON file. Its format is detected once, from the entire
 * file; the rows are then copied to a canonical CSV file that DuckDB reads without auto-detection.
 * A {@link CleanFile} is read in parallel blocks, and any other file sequentially, with the same
 * result. Not thread-safe.
 */
public final class RowFile {
  /** The size of the blocks of a clean file; small enough for the processor cache. */
  private static final int BLOCK_BYTES = 256 << 10;

  private static final int ROW_SHOWN_MAX = 1_000;

  /** Maximum number of unreadable rows listed in a preview. */
  private static final int FAULTS_MAX = 20;

  /**
   * If this many rows or more follow a malformed row, the error message does not suggest that the
   * row starts a footer.
   */
  private static final int FOOTER_ROWS_MAX = 5;

  private final RowOrigin origin;
  private final TextOptions options;
  private final FileHeader header;
  private final FaultPolicy faults;
  private int blockBytes;
  private @Nullable CleanFile clean;
  private @Nullable SpeculativeCopy speculativeCopy;
  private @Nullable FileProfile profile;
  private List<RowFile> siblings = List.of();
  private Function<String, TargetColumn> targets = name -> new TargetColumn(null, name);
  private List<FileNote> formatNotes = List.of();
  private List<FileNote> rowNotes = List.of();
  private long copiedRows;

  private RowFile(RowOrigin origin, TextOptions options, FileHeader header, FaultPolicy faults) {
    if (header.names().isEmpty()) {
      throw new WeirException(ErrorCode.BAD_INPUT_FILE, "the file is empty", "Nothing was loaded.");
    }
    this.origin = origin;
    this.options = options;
    this.header = header;
    this.faults = faults;
  }

  /** How unreadable rows are handled. */
  public enum FaultPolicy {
    /** The first unreadable row fails the whole file. */
    FAIL,
    /** Unreadable rows are skipped and counted. */
    SKIP,
    /** Unreadable rows are reported as notes, for a preview. */
    REPORT
  }

  /** Receives the rejected rows. */
  @FunctionalInterface
  public interface RejectListener {
    /**
     * @param column empty if the reason concerns the whole row
     * @throws WeirException to fail the whole file
     */
    void add(long line, String column, String reason, String row) throws IOException;
  }

  /**
   * Opens a delimited text file and detects its syntax and header.
   *
   * @param known the expected column names, in lower case
   * @throws WeirException BAD_INPUT_FILE, BAD_REQUEST
   */
  public static RowFile open(
      Path file, TextOptions options, Set<String> known, FaultPolicy faults) {
    return open(file, options, known, faults, BLOCK_BYTES);
  }

  /** Like the other overload, with the size of the blocks; 0 reads every file sequentially. */
  public static RowFile open(
      Path file, TextOptions options, Set<String> known, FaultPolicy faults, int blockBytes) {
    try {
      RowFile rows = of(TextRows.of(file, options), options, known, faults);
      rows.blockBytes = blockBytes;
      return rows;
    } catch (IOException failure) {
      throw ReadFailures.toWeirException(failure);
    }
  }

  /** Opens a workbook sheet and detects its header. See {@link #open}. */
  public static RowFile openWorkbook(
      Path file, TextOptions options, Set<String> known, FaultPolicy faults) {
    try {
      return of(Workbook.of(file, options), options, known, faults);
    } catch (IOException failure) {
      throw Workbook.damaged(failure);
    }
  }

  /**
   * Opens a JSON file and collects its keys. See {@link #open}.
   *
   * @param partial whether the file is only a prefix, which may end inside an object
   * @param copy the path that {@link #copy} will get, which may be written now; null for a preview
   */
  public static RowFile openJson(
      Path file, TextOptions options, FaultPolicy faults, boolean partial, @Nullable Path copy) {
    return openJson(file, options, faults, partial, copy, BLOCK_BYTES);
  }

  /** Like the other overload, with the size of the blocks; 0 reads every file sequentially. */
  public static RowFile openJson(
      Path file,
      TextOptions options,
      FaultPolicy faults,
      boolean partial,
      @Nullable Path copy,
      int blockBytes) {
    try {
      TextSource source = TextSource.of(file, options);
      SpeculativeCopy speculative = copy == null ? null : new SpeculativeCopy(copy);
      CleanFile clean = partial ? null : CleanFile.ofJson(source, options, blockBytes, speculative);
      JsonObjects objects =
          clean == null
              ? JsonObjects.of(source, options, partial)
              : JsonObjects.of(source, options, clean);
      RowFile rows =
          new RowFile(
              objects, options, new FileHeader(0, 0, objects.names(), Set.of(), List.of()), faults);
      rows.clean = clean;
      rows.speculativeCopy = speculative;
      return rows;
    } catch (IOException failure) {
      throw ReadFailures.toWeirException(failure);
    }
  }

  private static RowFile of(
      RowOrigin origin, TextOptions options, Set<String> known, FaultPolicy faults) {
    try {
      return new RowFile(origin, options, HeaderDetector.find(origin, known, options), faults);
    } catch (IOException failure) {
      throw origin.toReadError(failure);
    }
  }

  /** Returns the sheet names of a workbook; empty for other formats. */
  public List<String> sheets() {
    return origin instanceof Workbook book ? book.sheets() : List.of();
  }

  /** Returns the column names in order. They are generated if the file has none. */
  public List<String> names() {
    return header.names();
  }

  /** Returns whether the column names come from the file. */
  public boolean isNamed() {
    return header.isPresent() || origin.isTyped();
  }

  /** Returns whether the file has any data rows. */
  public boolean hasRows() {
    return profile().rowCount() > 0;
  }

  /** Returns whether a column contains JSON arrays or objects. */
  public boolean isNested(int column) {
    return profile().columns().get(column).isNested();
  }

  /** Returns whether a column has any value. Without one, its type is unknown. */
  public boolean hasValues(int column) {
    return profile().columns().get(column).count() > 0;
  }

  /** Infers a column's SQL type from its values. */
  public String inferType(int column) {
    return formatResolver(List.of()).inferType(profile().columns().get(column));
  }

  /**
   * Returns a warning that this file's values force a column to be text, although the column has
   * another type in another file of the load.
   *
   * @param otherType the column's type in {@code otherFile}
   * @return null if the values are numbers with leading zeros, or {@link #notes} already has a
   *     warning
   */
  public @Nullable FileNote explainText(int column, String otherType, String otherFile) {
    return formatResolver(List.of())
        .explainText(names().get(column), profile().columns().get(column), otherType, otherFile);
  }

  /** Uses the other files of the load to resolve ambiguous decimal separators and date orders. */
  public void useSiblings(List<RowFile> files) {
    siblings = files;
  }

  /** Sets the table column of each file column, which errors advise to change. */
  public void useTargets(Function<String, TargetColumn> columns) {
    targets = columns;
  }

  /**
   * Returns the format options in effect, both user-specified and detected, so that a later load
   * can specify them explicitly.
   */
  public Map<FileOption, String> effectiveOptions() {
    Map<FileOption, String> found = new EnumMap<>(FileOption.class);
    found.putAll(origin.effectiveOptions());
    if (!origin.isTyped()) {
      found.put(FileOption.HEADER, Boolean.toString(isNamed()));
    }
    long above = header.isPresent() ? header.line() - 1 : header.firstLine() - 1;
    if (above > 0) {
      found.put(FileOption.SKIP, Long.toString(above));
    }
    return found;
  }

  /** Returns the warnings and errors found so far. */
  public List<FileNote> notes() {
    List<FileNote> notes = new ArrayList<>(origin.notes());
    notes.addAll(header.notes());
    if (profile != null) {
      notes.addAll(profile.notes());
    }
    notes.addAll(formatNotes);
    notes.addAll(rowNotes);
    // A preview always has the note, because its client may apply the value.
    if (profile != null
        && (faults == FaultPolicy.REPORT || notes.stream().noneMatch(RowFile::isAboutNull))) {
      profile.nullText().findNote(options.tool()).ifPresent(notes::add);
    }
    return notes;
  }

  private static boolean isAboutNull(FileNote note) {
    return FileOption.NULL.name(FileOption.Tool.REST).equals(note.option())
        || FileOption.NULL_VALUES.name(FileOption.Tool.REST).equals(note.option());
  }

  /**
   * Determines the format of each column, examining every value in the file.
   *
   * @param types the target SQL types in the file's column order; a null element is inferred from
   *     the values
   * @param inferred whether the types were inferred from the files of this load
   * @throws WeirException BAD_INPUT_FILE for the first malformed row, unless such rows are skipped
   */
  public List<ColumnFormat> formats(List<@Nullable String> types, boolean inferred) {
    List<ColumnProfile> columns = profile().columns();
    ColumnFormatResolver resolver = formatResolver(siblings);
    List<ColumnFormat> formats = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      formats.add(resolver.of(names().get(i), columns.get(i), types.get(i), inferred));
    }
    formatNotes = resolver.notes();
    return formats;
  }

  private ColumnFormatResolver formatResolver(List<RowFile> others) {
    // Use the decimal separator and date order of the other files only if they have the same
    // delimiter. Files with a different delimiter probably come from a different tool.
    LocaleEvidence loadEvidence =
        LocaleEvidence.merge(
            others.stream()
                .filter(other -> other.origin.delimiter().equals(origin.delimiter()))
                .map(other -> other.profile().evidence())
                .toList());
    return new ColumnFormatResolver(options, profile(), loadEvidence, origin.delimiter());
  }

  private FileProfile profile() {
    if (profile == null) {
      if (origin instanceof TextRows text) {
        clean = CleanFile.ofCsv(text, header, options, blockBytes);
      }
      try {
        profile =
            clean != null
                ? clean.profile()
                : FileProfile.of(origin, header, options, this::handleFault);
      } catch (IOException failure) {
        throw origin.toReadError(failure);
      }
    }
    return profile;
  }

  private DataRows rows() throws IOException {
    return new DataRows(origin, header, options, profile().end(), profile().sumsLine());
  }

  private void handleFault(DataRows rows, Fault fault, @Nullable String nullOption)
      throws IOException {
    if (faults == FaultPolicy.FAIL) {
      String message = FileNotes.positionPrefix(rows.row().line(), fault.column()) + fault.reason();
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          message,
          "Nothing was loaded."
              + adviseType(fault)
              + (fault.exactType() == null ? " Correct" : " Otherwise correct")
              + " the line, or load the other lines with "
              + FileOption.ON_ERROR.with("report", options.tool())
              + "."
              + advice(rows, nullOption));
    }
  }

  private String adviseType(Fault fault) {
    return fault.exactType() == null
        ? ""
        : " " + targets.apply(fault.column()).advise(fault.exactType());
  }

  /**
   * Returns a hint for the current unreadable row that suggests a more specific option than
   * skipping all unreadable rows; empty if there is none. May advance the {@code rows} cursor.
   */
  private String advice(DataRows rows, @Nullable String nullOption) throws IOException {
    FileOption.Tool tool = options.tool();
    SuspectRows.SuspectRow suspect =
        profile == null ? null : profile.suspectRows().find(rows.row().line());
    if (suspect != null) {
      return " The row looks like " + suspect.kind() + ". " + suspect.advice(tool);
    }
    if (nullOption != null) {
      return " If the value means NULL, specify " + nullOption + ".";
    }
    if (rows.row().value(0).startsWith("#") && options.comment() == null) {
      return " Comment lines are left out with " + FileOption.COMMENT.with("#", tool) + ".";
    }
    boolean isShort = rows.row().size() < names().size() && rows.row().fault() == null;
    long footer = isShort ? rows.countRemaining(FOOTER_ROWS_MAX) + 1 : Long.MAX_VALUE;
    return footer > FOOTER_ROWS_MAX
        ? ""
        : " If a footer begins at this line, leave it out with "
            + FileOption.SKIP_FOOTER.with(Long.toString(options.skipFooter() + footer), tool)
            + ".";
  }

  /**
   * Returns the first rows as they would be loaded. Problems in any row are reported by {@link
   * #notes}.
   *
   * @param types see {@link #formats}
   */
  public List<List<@Nullable String>> preview(List<@Nullable String> types, int rowsMax) {
    RowConverter converter = new RowConverter(names(), formats(types, false), options);
    List<List<@Nullable String>> first = new ArrayList<>();
    List<FileNote> notes = new ArrayList<>();
    long unreadable = 0;
    long length = 0;
    try (DataRows rows = rows()) {
      while (rows.next()) {
        Fault fault = converter.convert(rows);
        if (fault != null) {
          if (++unreadable <= FAULTS_MAX) {
            notes.add(describe(rows.row(), fault));
          }
          if (options.rejectRows()) {
            profile().suspectRows().reject(rows.row().line());
          }
        } else if (first.size() < rowsMax && length < RowCursor.ROW_LENGTH_MAX) {
          first.add(new ArrayList<>(converter.values()));
          length +=
              first.getLast().stream().mapToInt(value -> value == null ? 0 : value.length()).sum();
        }
      }
    } catch (IOException failure) {
      throw origin.toReadError(failure);
    }
    if (unreadable > 1) {
      String listed = unreadable > FAULTS_MAX ? " The first " + FAULTS_MAX + " are listed." : "";
      notes.addFirst(
          FileNotes.error(
              String.format(Locale.ROOT, "%,d rows cannot be read.%s", unreadable, listed),
              FileOption.ON_ERROR));
    }
    rowNotes = notes;
    return first;
  }

  private FileNote describe(RowCursor row, Fault fault) {
    String message = FileNotes.positionPrefix(row.line(), fault.column()) + fault.reason();
    String type = fault.exactType();
    return FileNotes.unreadableRow(
        type == null ? message : message + "." + adviseType(fault),
        row.row(ROW_SHOWN_MAX),
        type == null ? null : targets.apply(fault.column()).findStatement(type));
  }

  /**
   * Writes the nested columns as one JSON object per row, for type inference. Each key is {@code c}
   * followed by the column index.
   */
  public void copyNested(Path to) throws IOException {
    int[] nested = IntStream.range(0, names().size()).filter(this::isNested).toArray();
    try (Writer out = Files.newBufferedWriter(to);
        DataRows rows = rows()) {
      while (rows.next()) {
        StringJoiner object = new StringJoiner(",", "{", "}\n");
        for (int i : nested) {
          String value = rows.strippedValue(i);
          boolean missing = value.isEmpty() || options.missing().contains(value);
          String json = rows.row().isQuoted(i) ? "\"text\"" : value;
          object.add("\"c" + i + "\":" + (missing ? "null" : json));
        }
        out.write(object.toString());
      }
    }
  }

  /**
   * Copies the rows to a UTF-8 CSV file. Each row starts with its zero-based index and its line
   * number; values may be quoted, and NULL is an unquoted empty field.
   *
   * @return an upper bound on the length of the longest row, in characters
   * @throws WeirException BAD_INPUT_FILE for the first unreadable row, unless such rows are skipped
   */
  public int copy(List<ColumnFormat> formats, Path to, RejectListener rejects) throws IOException {
    requireNoError(origin.notes());
    requireNoError(header.notes());
    requireNoError(formatNotes);
    int longest = copyRows(formats, to, rejects);
    // Checked last, because a suspect row that was rejected is not loaded.
    requireNoError(profile().notes());
    return longest;
  }

  private static void requireNoError(List<FileNote> notes) {
    for (FileNote note : notes) {
      if (note.refuses()) {
        throw new WeirException(ErrorCode.BAD_INPUT_FILE, note.message(), "Nothing was loaded.");
      }
    }
  }

  private int copyRows(List<ColumnFormat> formats, Path to, RejectListener rejects)
      throws IOException {
    if (clean != null) {
      BlockCopier copier = new BlockCopier(clean, names(), formats, options);
      if (speculativeCopy != null && speculativeCopy.isComplete(to) && !copier.convertsValues()) {
        copiedRows = clean.profile().rowCount();
        return speculativeCopy.longestRow();
      }
      speculativeCopy = null;
      if (copier.tryCopy(to)) {
        copiedRows = clean.profile().rowCount();
        return copier.longestRow();
      }
      clean = null;
    }
    return copySequentially(formats, to, rejects);
  }

  private int copySequentially(List<ColumnFormat> formats, Path to, RejectListener rejects)
      throws IOException {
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
          handleFault(rows, fault, converter.suggestOption(rows, fault));
          rejects.add(line, fault.column(), fault.reason(), rows.row().row(ROW_SHOWN_MAX));
          profile().suspectRows().reject(line);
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
    return longest;
  }

  /** Returns whether the file has so far been profiled and copied in parallel blocks. */
  public boolean isClean() {
    return clean != null;
  }

  /** Returns the number of rows that {@link #copy} wrote. */
  public long copiedRows() {
    return copiedRows;
  }
}
