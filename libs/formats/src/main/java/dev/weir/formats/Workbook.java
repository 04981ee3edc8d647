package dev.weir.formats;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.ReadFailures;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.RowOrigin;
import dev.weir.formats.source.SampleRow;
import dev.weir.formats.source.TextOptions;
import dev.weir.formats.workbook.WorkbookArchive;
import dev.weir.formats.workbook.WorkbookArchive.Sheet;
import dev.weir.formats.workbook.XmlPart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** One sheet of an .xlsx workbook as a source of rows. Not thread-safe. */
final class Workbook implements RowOrigin {
  private static final int SAMPLE_ROWS = 1_000;

  /** Sampling ends once the rows have this many characters and cells. */
  private static final int SAMPLE_SIZE = 1 << 20;

  /** The signature of a compound file, the container of .xls and of encrypted workbooks. */
  private static final byte[] COMPOUND_FILE = HexFormat.of().parseHex("d0cf11e0a1b11ae1");

  private final Path file;
  private final List<Sheet> sheets;
  private final Sheet sheet;
  private final TextOptions options;

  /** The visible sheets that have a value; empty if the options select a sheet. */
  private final List<Sheet> filled;

  private Workbook(Path file, List<Sheet> sheets, List<Sheet> filled, TextOptions options) {
    this.file = file;
    this.sheets = sheets;
    this.filled = filled;
    this.sheet = filled.isEmpty() ? select(sheets, options) : filled.getFirst();
    this.options = options;
  }

  /**
   * Opens the sheet named in the options, or else the first visible sheet that has a value.
   *
   * @throws WeirException BAD_INPUT_FILE, or BAD_REQUEST if there is no such sheet
   */
  static Workbook of(Path file, TextOptions options) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      if (Arrays.equals(in.readNBytes(COMPOUND_FILE.length), COMPOUND_FILE)) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "the workbook is password-protected or in the legacy .xls format",
            "Nothing was loaded. Save the workbook without a password as .xlsx.");
      }
    }
    try (WorkbookArchive archive = WorkbookArchive.open(file)) {
      List<Sheet> sheets = archive.sheets();
      if (sheets.isEmpty()) {
        throw new IOException("the workbook has no sheet");
      }
      List<Sheet> filled = new ArrayList<>();
      for (Sheet each : sheets) {
        if (options.sheet() == null && !each.hidden() && hasValue(archive, each)) {
          filled.add(each);
        }
      }
      return new Workbook(file, sheets, filled, options);
    }
  }

  private static boolean hasValue(WorkbookArchive archive, Sheet sheet) throws IOException {
    try (XmlPart xml = archive.part(sheet.path())) {
      while (xml.nextElement()) {
        if (xml.is("v") || xml.is("is")) {
          return true;
        }
      }
      return false;
    }
  }

  private static Sheet select(List<Sheet> sheets, TextOptions options) {
    String name = options.sheet();
    if (name == null) {
      return sheets.stream().filter(each -> !each.hidden()).findFirst().orElse(sheets.getFirst());
    }
    return sheets.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "the workbook has no sheet " + name,
                    "Available sheets: %s. Select one with %s."
                        .formatted(
                            String.join(", ", sheets.stream().map(Sheet::name).toList()),
                            FileOption.SHEET.name(options.tool()))));
  }

  /** Returns the names of all sheets, in order. */
  List<String> sheets() {
    return sheets.stream().map(Sheet::name).toList();
  }

  @Override
  public RowCursor open(long linesAbove, int width) throws IOException {
    WorkbookArchive archive = WorkbookArchive.open(file);
    try {
      return new SheetRows(archive, sheet.path(), Math.max(options.skip(), linesAbove), width);
    } catch (IOException | RuntimeException failure) {
      archive.close();
      throw failure;
    }
  }

  @Override
  public List<SampleRow> sample(long linesAbove) throws IOException {
    List<SampleRow> rows = new ArrayList<>();
    int width = 0;
    long length = 0;
    try (RowCursor all = open(linesAbove, 0)) {
      while (rows.size() < SAMPLE_ROWS
          && length + (long) rows.size() * width < SAMPLE_SIZE
          && all.next()) {
        if (!all.isBlank()) {
          rows.add(SampleRow.of(all));
          width = Math.max(width, all.size());
          length += rows.getLast().values().stream().mapToInt(String::length).sum();
        }
      }
    }
    int widest = width;
    return rows.stream().map(row -> row.padded(widest)).toList();
  }

  @Override
  public Map<FileOption, String> effectiveOptions() {
    return Map.of(FileOption.SHEET, sheet.name());
  }

  @Override
  public List<FileNote> notes() {
    if (filled.size() < 2) {
      return List.of();
    }
    String message =
        "The workbook has %d sheets with data, such as '%s' and '%s', and a load reads one. Select it with %s."
            .formatted(
                filled.size(),
                sheet.name(),
                filled.get(1).name(),
                FileOption.SHEET.with(sheet.name(), options.tool()));
    return List.of(FileNotes.error(message, FileOption.SHEET, sheet.name()));
  }

  @Override
  public String delimiter() {
    return ",";
  }

  @Override
  public WeirException toReadError(IOException failure) {
    return damaged(failure);
  }

  static WeirException damaged(IOException failure) {
    return failure instanceof ClosedByInterruptException
        ? ReadFailures.toWeirException(failure)
        : new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "the file is not an .xlsx workbook, or it is damaged",
            "Nothing was loaded. Save the file again as .xlsx or CSV. If it is a zip archive,"
                + " extract it first.",
            failure);
  }
}
