package dev.weir.formats;

import dev.weir.contracts.error.Excerpts;
import dev.weir.formats.source.ReadFailures;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.value.NumberParser;
import dev.weir.formats.workbook.CellFormat;
import dev.weir.formats.workbook.CellStyle;
import dev.weir.formats.workbook.WorkbookArchive;
import dev.weir.formats.workbook.XmlPart;
import dev.weir.types.TemporalText;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the rows of a workbook sheet. Numbers are returned in plain notation and dates in
 * ISO 8601, with an offset if the cell's format names a time zone.
 */
final class SheetRows implements RowCursor {
  /** Excel's column limit (A to XFD). */
  private static final int COLUMNS_MAX = 16_384;

  private static final int LETTERS = 26;

  /**
   * Limit on the decimal exponent of a numeric cell. It exceeds the range of a double, so no valid
   * cell reaches it.
   */
  private static final int SCALE_MAX = 1_000;

  private static final DateTimeFormatter WITH_OFFSET =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .appendLiteral(' ')
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .appendOffset("+HH:MM", "+00:00")
          .toFormatter(Locale.ROOT);

  private final WorkbookArchive archive;
  private final List<String> strings;
  private final List<CellStyle> styles;
  private final XmlPart xml;
  private final long linesAbove;
  private final int width;

  private final List<String> values = new ArrayList<>();
  private final BitSet numbers = new BitSet();
  private final BitSet present = new BitSet();
  private long line;
  private @Nullable String fault;

  /**
   * @param archive closed when this cursor is closed
   */
  SheetRows(WorkbookArchive archive, String path, long linesAbove, int width) throws IOException {
    this.archive = archive;
    this.strings = archive.readSharedStrings();
    this.styles = archive.readStyles();
    this.xml = archive.part(path);
    this.linesAbove = linesAbove;
    this.width = width;
  }

  @Override
  public boolean next() throws IOException {
    try {
      while (xml.nextElement()) {
        if (xml.is("row")) {
          readRow();
          if (line > linesAbove) {
            return true;
          }
        }
      }
      return false;
    } catch (NumberFormatException | IndexOutOfBoundsException malformed) {
      throw new IOException("line " + line + " is malformed", malformed);
    }
  }

  private void readRow() throws IOException {
    String number = xml.attribute("r");
    line = number == null ? line + 1 : Long.parseLong(number);
    values.clear();
    numbers.clear();
    present.clear();
    fault = null;
    int column = -1;
    int length = 0;
    while (xml.nextIn("row")) {
      if (xml.is("c")) {
        String reference = xml.attribute("r");
        column = reference == null ? column + 1 : columnOf(reference);
        if (column >= COLUMNS_MAX) {
          throw new IOException("line " + line + " has more than " + COLUMNS_MAX + " columns");
        }
        String value = readCell(column);
        if (value != null) {
          length += value.length();
          if (length > ROW_LENGTH_MAX) {
            throw ReadFailures.tooLarge("line " + line, ROW_LENGTH_MAX + " characters");
          }
          present.set(column);
          pad(column + 1);
          values.set(column, value);
        }
      }
    }
    while (values.size() > width && values.getLast().isBlank()) {
      values.removeLast();
    }
    pad(width);
  }

  private void pad(int size) {
    while (values.size() < size) {
      values.add("");
    }
  }

  /** Returns the zero-based column index of a cell reference such as {@code AB12}. */
  private static int columnOf(String reference) {
    int column = 0;
    for (int i = 0; i < reference.length() && column <= COLUMNS_MAX; i++) {
      if (Character.isLetter(reference.charAt(i))) {
        column = column * LETTERS + Character.toUpperCase(reference.charAt(i)) - 'A' + 1;
      }
    }
    return column - 1;
  }

  /** Returns the cell's value; for a formula, its stored result. Null if it has none. */
  private @Nullable String readCell(int column) throws IOException {
    String type = xml.attribute("t", "n");
    int styleIndex = Integer.parseInt(xml.attribute("s", "0"));
    String reference = xml.attribute("r");
    String stored = null;
    String inline = null;
    boolean formula = false;
    while (xml.nextIn("c")) {
      if (xml.is("v")) {
        stored = xml.text();
      } else if (xml.is("is")) {
        inline = xml.richText();
      } else {
        formula |= xml.is("f");
      }
    }
    if (inline != null) {
      return inline;
    }
    if (stored == null || (stored.isEmpty() && !type.equals("str"))) {
      if (formula && !type.equals("str")) {
        addFault(
            reference,
            "has a formula without a stored result, which a spreadsheet application adds when it saves the workbook");
      }
      return null;
    }
    CellStyle style = styleIndex < styles.size() ? styles.get(styleIndex) : CellStyle.NUMBER;
    return switch (type) {
      case "s" -> strings.get(Integer.parseInt(stored.strip()));
      case "b" -> Boolean.toString(stored.equals("1") || stored.equalsIgnoreCase("true"));
      case "d" -> withOffset(isoDate(stored, style.format()), style.zone(), reference);
      case "n" -> withOffset(number(stored, style.format(), column), style.zone(), reference);
      default -> XmlPart.unescape(stored);
    };
  }

  private void addFault(@Nullable String reference, String problem) {
    if (fault == null) {
      fault = (reference == null ? "a cell " : "the cell " + reference + " ") + problem;
    }
  }

  /** Adds the offset of a time zone to a local timestamp. Returns any other value unchanged. */
  private String withOffset(String value, @Nullable ZoneId zone, @Nullable String reference) {
    LocalDateTime local = zone == null ? null : findLocalTime(value);
    if (zone == null || local == null) {
      return value;
    }
    if (zone.getRules().getValidOffsets(local).size() != 1) {
      addFault(reference, ColumnFormat.describeClockChange(zone));
    }
    ZonedDateTime time = local.atZone(zone);
    // Type detection accepts no seconds in an offset, which local mean times have.
    boolean hasSeconds = time.getOffset().getTotalSeconds() % 60 != 0;
    return WITH_OFFSET.format(hasSeconds ? time.withZoneSameInstant(ZoneOffset.UTC) : time);
  }

  private static @Nullable LocalDateTime findLocalTime(String value) {
    try {
      TemporalText.DateTime parsed = TemporalText.parse(value);
      return parsed.offset() == null ? parsed.local() : null;
    } catch (DateTimeException otherValue) {
      return null;
    }
  }

  private String number(String stored, CellFormat format, int column) {
    if (stored.length() > NumberParser.LENGTH_MAX) {
      return stored;
    }
    BigDecimal number;
    try {
      number = new BigDecimal(stored.strip());
    } catch (NumberFormatException notFinite) {
      return stored;
    }
    if (Math.abs(number.scale()) > SCALE_MAX) {
      return stored;
    }
    numbers.set(column, format.isNumber(number));
    return format.render(number, archive.isDate1904());
  }

  /**
   * Normalizes a cell that stores an ISO 8601 date (cell type {@code d}). A trailing Z, which some
   * writers append, is ignored because spreadsheets have no time zones.
   */
  private static String isoDate(String stored, CellFormat format) {
    String text = stored.strip().replaceFirst("^T|Z$", "");
    if (format == CellFormat.TIME) {
      return text.replaceFirst("^(1899-12-3[01]|1904-01-01)T", "");
    }
    return format == CellFormat.DATE_TIME ? text : text.replaceFirst("T00:00(:00(\\.0+)?)?$", "");
  }

  @Override
  public long line() {
    return line;
  }

  @Override
  public int size() {
    return values.size();
  }

  @Override
  public @Nullable String fault() {
    return fault;
  }

  @Override
  public String value(int index) {
    return values.get(index);
  }

  @Override
  public boolean isQuoted(int index) {
    return false;
  }

  @Override
  public boolean isNumber(int index) {
    return numbers.get(index);
  }

  @Override
  public boolean isMissing(int index) {
    return !present.get(index);
  }

  @Override
  public boolean isBlank() {
    return values.stream().allMatch(String::isBlank);
  }

  @Override
  public String row(int lengthMax) {
    String row = String.join(",", values);
    return Excerpts.of(row, lengthMax);
  }

  @Override
  public void close() throws IOException {
    try (archive) {
      xml.close();
    }
  }
}
