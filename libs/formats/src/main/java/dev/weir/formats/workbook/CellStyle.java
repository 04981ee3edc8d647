package dev.weir.formats.workbook;

import dev.weir.formats.source.ReadFailures;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of a workbook's number format.
 *
 * @param zone the time zone that a date and time format names after its time, as in {@code
 *     yyyy-mm-dd hh:mm:ss "Europe/Oslo"}; null if there is none
 */
public record CellStyle(CellFormat format, @Nullable ZoneId zone) {
  public static final CellStyle NUMBER = new CellStyle(CellFormat.NUMBER, null);

  /** Excel allows 255 characters, and other writers a few more. Matching takes quadratic time. */
  private static final int CODE_CHARS_MAX = 2_000;

  /**
   * Matches the literal text that ends a code. Spreadsheet applications requote it when they save,
   * and may append the section for strings.
   */
  private static final Pattern LITERAL_END = Pattern.compile("((?:\"[^\"]*+\"|\\\\.| )++)(?:;@)?$");

  static CellStyle builtIn(String id) {
    return new CellStyle(CellFormat.builtIn(id), null);
  }

  /** Classifies a custom format code. */
  static CellStyle ofCode(String code) {
    if (code.length() > CODE_CHARS_MAX) {
      throw ReadFailures.tooLarge(
          "a number format of the workbook", CODE_CHARS_MAX + " characters");
    }
    CellFormat format = CellFormat.ofCode(code);
    return new CellStyle(format, format == CellFormat.DATE_TIME ? findZone(code) : null);
  }

  private static @Nullable ZoneId findZone(String code) {
    Matcher end = LITERAL_END.matcher(code);
    String name = end.find() ? end.group(1).replaceAll("[\"\\\\]", "").strip() : "";
    try {
      return ZoneId.of(name);
    } catch (DateTimeException otherText) {
      return null;
    }
  }
}
