package dev.weir.formats.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FileOption.Tool;
import dev.weir.formats.value.DateOrder;
import dev.weir.formats.value.DatePattern;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user-specified format options of a file. A null option is detected.
 *
 * @param header whether the file has a header row
 * @param missing the strings that represent NULL
 * @param encoding the character set name
 * @param decimal the decimal separator
 * @param order the order of day, month and year in dates
 * @param pattern the date and time format
 * @param skip the number of leading lines to skip
 * @param headerLine the header's one-based line number; 0 to detect it
 * @param skipAfterHeader the number of rows to skip after the header
 * @param skipFooter the number of trailing rows to skip
 * @param skipTotals whether to skip totals rows; null to refuse a file that has one
 * @param zone the time zone of timestamps without an offset
 * @param rejectRows whether to skip unreadable rows
 * @param sheet the workbook sheet to read
 * @param specified the options that the user specified
 * @param tool the client whose option syntax is used in messages
 */
public record TextOptions(
    @Nullable Boolean header,
    @Nullable String delimiter,
    @Nullable Character quote,
    @Nullable Character escape,
    @Nullable Character comment,
    Set<String> missing,
    @Nullable String encoding,
    @Nullable Character decimal,
    @Nullable DateOrder order,
    @Nullable DatePattern pattern,
    int skip,
    int headerLine,
    int skipAfterHeader,
    int skipFooter,
    @Nullable Boolean skipTotals,
    @Nullable ZoneId zone,
    boolean rejectRows,
    @Nullable String sheet,
    Set<FileOption> specified,
    Tool tool) {

  /**
   * @throws WeirException BAD_REQUEST for an invalid option value
   */
  public static TextOptions of(Map<FileOption, String> specified, Tool tool) {
    Parser parser = new Parser(specified, tool);
    List<String> dates =
        Stream.of(FileOption.DATE_FORMAT, FileOption.TIMESTAMP_FORMAT)
            .map(specified::get)
            .filter(Objects::nonNull)
            .toList();
    DateOrder order = dates.isEmpty() ? null : order(dates.getFirst());
    return new TextOptions(
        parser.bool(FileOption.HEADER),
        parser.delimiter(),
        parser.character(FileOption.QUOTE),
        parser.character(FileOption.ESCAPE),
        parser.character(FileOption.COMMENT),
        parser.missing(),
        specified.get(FileOption.ENCODING),
        parser.decimal(),
        order,
        dates.isEmpty() || order != null ? null : DatePattern.of(dates),
        parser.number(FileOption.SKIP),
        parser.headerLine(),
        parser.number(FileOption.SKIP_AFTER_HEADER),
        parser.number(FileOption.SKIP_FOOTER),
        parser.skipTotals(),
        parser.zone(),
        "report".equalsIgnoreCase(specified.get(FileOption.ON_ERROR)),
        specified.get(FileOption.SHEET),
        Set.copyOf(specified.keySet()),
        tool);
  }

  /** Returns the CSV dialect, with defaults for unspecified settings. */
  CsvSyntax syntax() {
    char quotes = quote == null ? '"' : quote;
    return new CsvSyntax(
        delimiter == null ? "," : delimiter,
        quotes,
        escape == null ? quotes : escape,
        comment == null ? 0 : comment,
        false);
  }

  private static @Nullable DateOrder order(String text) {
    return switch (text.toLowerCase(Locale.ROOT).replaceAll("[^a-z%]", "")) {
      case "dmy", "ddmmyyyy", "ddmmyy" -> DateOrder.DMY;
      case "mdy", "mmddyyyy", "mmddyy" -> DateOrder.MDY;
      case "ymd", "yyyymmdd", "iso" -> DateOrder.YMD;
      default -> null;
    };
  }

  private record Parser(Map<FileOption, String> specified, Tool tool) {

    @Nullable Boolean bool(FileOption option) {
      String value = specified.get(option);
      if (value == null) {
        return null;
      }
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "true", "on", "1", "yes" -> true;
        case "false", "off", "0", "no" -> false;
        default -> throw invalid(option, value);
      };
    }

    @Nullable String delimiter() {
      String value = specified.get(FileOption.DELIMITER);
      if (value == null) {
        return null;
      }
      String text = value.equalsIgnoreCase("tab") ? "\t" : value.replace("\\t", "\t");
      if (text.isEmpty() || text.length() > 8 || text.matches("(?s).*[\r\n\"].*")) {
        throw invalid(FileOption.DELIMITER, value);
      }
      return text;
    }

    /**
     * Parses a single-character option, such as the quote character. An empty string disables the
     * option: it maps to a Unicode noncharacter, which does not occur in text.
     */
    @Nullable Character character(FileOption option) {
      String value = specified.get(option);
      if (value == null) {
        return null;
      }
      if (value.length() > 1) {
        throw invalid(option, value);
      }
      return value.isEmpty() ? Character.MAX_VALUE : value.charAt(0);
    }

    @Nullable Character decimal() {
      String value = specified.get(FileOption.DECIMAL);
      if (value == null) {
        return null;
      }
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "point", "." -> '.';
        case "comma", "," -> ',';
        default -> throw invalid(FileOption.DECIMAL, value);
      };
    }

    Set<String> missing() {
      Set<String> markers = new HashSet<>();
      if (specified.containsKey(FileOption.NULL)) {
        markers.add(specified.get(FileOption.NULL));
      }
      if (specified.containsKey(FileOption.NULL_VALUES)) {
        Stream.of(specified.get(FileOption.NULL_VALUES).split(",", -1))
            .map(String::strip)
            .forEach(markers::add);
      }
      return Set.copyOf(markers);
    }

    int headerLine() {
      int line = number(FileOption.HEADER_LINE);
      if (line == 0 && specified.containsKey(FileOption.HEADER_LINE)) {
        throw invalid(FileOption.HEADER_LINE, "0");
      }
      if (line > 0 && Boolean.FALSE.equals(bool(FileOption.HEADER))) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            FileOption.HEADER_LINE.name(tool)
                + " contradicts "
                + FileOption.HEADER.with("false", tool),
            "Specify either a header line or that the file has no header, not both.");
      }
      return line;
    }

    @Nullable Boolean skipTotals() {
      String value = specified.get(FileOption.TOTALS);
      if (value == null) {
        return null;
      }
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "skip" -> true;
        case "keep" -> false;
        default -> throw invalid(FileOption.TOTALS, value);
      };
    }

    @Nullable ZoneId zone() {
      String value = specified.get(FileOption.TIME_ZONE);
      try {
        return value == null ? null : ZoneId.of(value.equalsIgnoreCase("utc") ? "UTC" : value);
      } catch (DateTimeException unknown) {
        throw invalid(FileOption.TIME_ZONE, String.valueOf(value));
      }
    }

    int number(FileOption option) {
      String value = specified.getOrDefault(option, "0");
      if (!value.matches("[0-9]{1,9}")) {
        throw invalid(option, value);
      }
      return Integer.parseInt(value);
    }

    private WeirException invalid(FileOption option, String value) {
      return new WeirException(
          ErrorCode.BAD_REQUEST,
          option.name(tool) + " cannot be '" + value + "'",
          "The option accepts " + option.accepts() + ": " + option.description());
    }
  }
}
