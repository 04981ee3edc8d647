package dev.weir.engine.load.reader;

import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import dev.weir.engine.load.reader.ColumnStudy.Place;
import dev.weir.engine.load.reader.ColumnStudy.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Chooses the format of each column, and reports ambiguities in the file. */
final class FormatChoice {
  private static final String TEXT = "VARCHAR";
  private static final String INSTANT = "TIMESTAMP WITH TIME ZONE";
  private static final Pattern DURATION = Pattern.compile("-?\\d+:\\d\\d(:\\d\\d(\\.\\d+)?)?");

  private final TextOptions options;
  private final FileStudy file;
  private final Evidence ofLoad;
  private final String delimiter;
  private final List<FileNote> notes = new ArrayList<>();

  /**
   * @param ofLoad the conventions shown by the other files of the load
   * @param delimiter the file's delimiter; with a semicolon, a point may be a thousands separator
   */
  FormatChoice(TextOptions options, FileStudy file, Evidence ofLoad, String delimiter) {
    this.options = options;
    this.file = file;
    this.ofLoad = ofLoad;
    this.delimiter = delimiter;
  }

  List<FileNote> notes() {
    return List.copyOf(notes);
  }

  /** Returns the column's SQL type in a new table. */
  String inferType(ColumnStudy column) {
    Reading reading = readingOf(column);
    return reading == null ? TEXT : column.typeOf(reading, options.zone() != null);
  }

  /**
   * @param target the SQL type of the table's column; null to infer it from the values
   * @param inferred whether {@code target} was inferred from the files of this load
   */
  ColumnFormat of(String name, ColumnStudy column, @Nullable String target, boolean inferred) {
    boolean isNew = target == null || inferred;
    String type = target == null ? inferType(column) : target;
    Reading own = isNew ? readingOf(column) : null;
    Reading reading = own != null ? own : column.best(each -> fits(each, type));
    FileNote text = isNew && own == null && type.equals(TEXT) ? aboutText(name, column) : null;
    if (text != null) {
      notes.add(text);
    }
    boolean number = isNumber(type);
    Place code = column.code();
    if (number && code != null) {
      String problem = "loses its leading zeros: the column is " + type + ".";
      notes.add(Notes.warning(about(name, code) + problem, null));
    }
    if (type.startsWith("TIMESTAMP") && options.zone() == null) {
      checkOffsets(name, column, type, isNew);
    }
    return new ColumnFormat(
        type,
        number ? decimal(name, column, reading) : '.',
        isMoment(type) ? order(name, column, reading) : DateOrder.YMD,
        isMoment(type) ? options.pattern() : null,
        options.zone(),
        column.isBase64());
  }

  private @Nullable Reading readingOf(ColumnStudy column) {
    for (Reading reading : Reading.values()) {
      if (column.fits(reading) && isAllowed(column, reading)) {
        return reading;
      }
    }
    // Mismatching rows will be rejected, so a few of them do not turn the column into text.
    Reading nearly = options.rejectRows() ? nearly(column) : null;
    return nearly != null && column.hasFewMisfits(nearly) ? nearly : null;
  }

  private static @Nullable Reading nearly(ColumnStudy column) {
    return column.best(reading -> isAllowed(column, reading));
  }

  private static boolean isAllowed(ColumnStudy column, Reading reading) {
    if (reading.isNumber() || reading == Reading.TRUTH) {
      return column.code() == null && column.quotedNumber() == null;
    }
    return true;
  }

  /**
   * Returns a warning if the column is text although most of its values have another type,
   * otherwise null.
   */
  private @Nullable FileNote aboutText(String name, ColumnStudy column) {
    Place quoted = column.quotedNumber();
    if (quoted != null && column.hasStoredNumbers()) {
      return Notes.warning(
          about(name, quoted)
              + "is a string among numbers and makes the column text. To load numbers, create the"
              + " table with a number column first.",
          null);
    }
    Reading nearly = nearly(column);
    Place misfit = nearly == null ? null : column.misfit(nearly);
    if (nearly == null || misfit == null) {
      return aboutUnits(name, column);
    }
    String type = column.typeOf(nearly, false);
    if (type.equals(TEXT) || (type.equals("TIME") && DURATION.matcher(misfit.value()).matches())) {
      return null;
    }
    String problem = about(name, misfit) + "makes the column text; other values are " + type + ". ";
    DoubtfulRows.Doubt doubt = file.doubts().find(misfit.line());
    if (doubt != null) {
      return Notes.warning(problem + doubt.advice(options.tool()), doubt.option());
    }
    if (column.hasOnlyPlaceholders(nearly) || !column.hasFewMisfits(nearly)) {
      return aboutPlaceholders(problem, column);
    }
    String advice = "Correct the value, or leave out such rows with ";
    return Notes.warning(
        problem + advice + with(FileOption.ON_ERROR, "report") + ".", FileOption.ON_ERROR);
  }

  private static @Nullable FileNote aboutUnits(String name, ColumnStudy column) {
    Place quantity = column.withUnit();
    return quantity == null
        ? null
        : Notes.warning(
            about(name, quantity)
                + "has a unit or currency, so the column is text and is not summed or sorted as"
                + " numbers. Remove the unit in the file, or extract the number with SQL after"
                + " loading.",
            null);
  }

  /** See {@link RowFile#explainText}. */
  @Nullable FileNote explainText(
      String name, ColumnStudy column, String otherType, String otherFile) {
    Place first = column.first();
    if (first == null || column.code() != null || aboutText(name, column) != null) {
      return null;
    }
    Place cause = column.firstWord() == null ? first : column.firstWord();
    String problem =
        about(name, cause)
            + "makes the column text; it is %s in %s. ".formatted(otherType, otherFile);
    return ColumnStudy.isPlaceholder(cause.value())
        ? aboutPlaceholders(problem, column)
        : Notes.warning(problem + "Correct the file, or create the table first.", null);
  }

  private FileNote aboutPlaceholders(String problem, ColumnStudy column) {
    Set<String> markers = new TreeSet<>(options.missing());
    markers.addAll(column.words());
    FileOption option = markers.size() > 1 ? FileOption.NULL_VALUES : FileOption.NULL;
    return Notes.warning(
        problem + "If it means NULL, specify " + with(option, String.join(",", markers)) + ".",
        option);
  }

  private void checkOffsets(String name, ColumnStudy column, String type, boolean isNew) {
    Place local = column.withoutOffset();
    Place shifted = column.withOffset();
    String option = with(FileOption.TIME_ZONE, "UTC");
    if (!type.equals(INSTANT)) {
      if (shifted != null) {
        String problem =
            "is converted to UTC, because a TIMESTAMP column stores no offset. Confirm this with"
                + " %s, or specify the time zone of the column.";
        notes.add(
            Notes.warning(about(name, shifted) + problem.formatted(option), FileOption.TIME_ZONE));
      }
    } else if (local != null && (isNew || column.hasZone())) {
      String problem = about(name, local) + "has no UTC offset, but other values have one";
      String advice = ". Specify its time zone, for example " + option + ".";
      // If all other values are in UTC, UTC is the only plausible time zone.
      boolean ambiguous = isNew && (shifted != null || !column.hasZone());
      notes.add(
          ambiguous
              ? Notes.refusal(problem + advice, FileOption.TIME_ZONE)
              : Notes.warning(problem + "; it is read as UTC" + advice, FileOption.TIME_ZONE));
    }
  }

  private static boolean fits(Reading reading, String type) {
    return isNumber(type)
        ? reading.isNumber()
        : isMoment(type) && !reading.isNumber() && reading != Reading.TRUTH;
  }

  private char decimal(String name, ColumnStudy column, @Nullable Reading reading) {
    if (options.decimal() != null) {
      return options.decimal();
    }
    Place ambiguous = column.twoNumbers();
    if (ambiguous == null
        || (reading != null && column.misfits(Reading.POINT) != column.misfits(Reading.COMMA))) {
      return reading == Reading.COMMA ? ',' : '.';
    }
    if (file.evidence().decimal() != null) {
      return file.evidence().decimal();
    }
    if (ofLoad.decimal() != null) {
      return ofLoad.decimal();
    }
    if (ambiguous.value().indexOf(',') >= 0 || delimiter.equals(";")) {
      String problem = "is ambiguous: the decimal separator could be a point or a comma";
      refuse(about(name, ambiguous) + problem, FileOption.DECIMAL, "point", "comma");
    }
    return '.';
  }

  private DateOrder order(String name, ColumnStudy column, @Nullable Reading reading) {
    if (options.order() != null) {
      return options.order();
    }
    if (reading == null || reading == Reading.YMD || reading == Reading.PATTERN) {
      return DateOrder.YMD;
    }
    Place ambiguous = column.twoDays();
    if (ambiguous == null || column.misfits(Reading.DMY) != column.misfits(Reading.MDY)) {
      return reading == Reading.MDY ? DateOrder.MDY : DateOrder.DMY;
    }
    if (file.evidence().order() != null) {
      return file.evidence().order();
    }
    if (ofLoad.order() != null) {
      return ofLoad.order();
    }
    String problem = "is ambiguous: the day or the month could come first";
    refuse(about(name, ambiguous) + problem, FileOption.DATE_FORMAT, "dmy", "mdy");
    return DateOrder.DMY;
  }

  private void refuse(String problem, FileOption option, String one, String other) {
    String advice = ". Specify " + with(option, one) + " or " + with(option, other) + ".";
    notes.add(Notes.refusal(problem + advice, option));
  }

  private static String about(String column, Place place) {
    return Notes.place(place.line(), column) + Notes.quoted(place.value()) + " ";
  }

  private String with(FileOption option, String value) {
    return option.with(value, options.tool());
  }

  private static boolean isNumber(String type) {
    return type.matches("INTEGER|BIGINT|FLOAT|DOUBLE|DECIMAL\\([^)]*\\)");
  }

  private static boolean isMoment(String type) {
    return type.matches("DATE|TIME|TIMESTAMP( WITH TIME ZONE)?");
  }
}
