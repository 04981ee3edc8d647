package dev.weir.formats;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.ColumnProfile.Interpretation;
import dev.weir.formats.ColumnProfile.LocatedValue;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.TextOptions;
import dev.weir.formats.value.DateOrder;
import dev.weir.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the values of each column of an input file are parsed, and reports values whose
 * format is ambiguous.
 */
final class ColumnFormatResolver {
  private static final String TEXT = "VARCHAR";
  private static final String INSTANT = "TIMESTAMP WITH TIME ZONE";
  private static final Pattern DURATION = Pattern.compile("-?\\d+:\\d\\d(:\\d\\d(\\.\\d+)?)?");
  private static final Pattern WORD_OR_HEX =
      Pattern.compile("[A-Z]?[0-9a-z]+|(0[xX])?\\p{XDigit}+");

  private final TextOptions options;
  private final FileProfile file;
  private final LocaleEvidence loadEvidence;
  private final String delimiter;
  private final List<FileNote> notes = new ArrayList<>();

  /**
   * @param loadEvidence the decimal separator and date order detected in the other files of the
   *     same load
   * @param delimiter the file's delimiter; in a semicolon-separated file, a point may be a
   *     thousands separator
   */
  ColumnFormatResolver(
      TextOptions options, FileProfile file, LocaleEvidence loadEvidence, String delimiter) {
    this.options = options;
    this.file = file;
    this.loadEvidence = loadEvidence;
    this.delimiter = delimiter;
  }

  List<FileNote> notes() {
    return List.copyOf(notes);
  }

  /** Returns the column's SQL type in a new table. */
  String inferType(ColumnProfile column) {
    Interpretation interpretation = interpretationOf(column);
    return interpretation == null ? TEXT : column.typeOf(interpretation, options.zone() != null);
  }

  /**
   * @param target the SQL type of the table's column; null to infer it from the values
   * @param inferred whether {@code target} was inferred from the files of this load
   */
  ColumnFormat of(String name, ColumnProfile column, @Nullable String target, boolean inferred) {
    boolean isNew = target == null || inferred;
    String type = target == null ? inferType(column) : target;
    Interpretation own = isNew ? interpretationOf(column) : null;
    Interpretation interpretation =
        own != null ? own : column.bestInterpretation(each -> fits(each, type));
    FileNote text =
        isNew && own == null && type.equals(TEXT) ? textColumnWarning(name, column) : null;
    if (text != null) {
      notes.add(text);
    }
    boolean number = isNumber(type);
    LocatedValue nanos = column.withNanos();
    if (own != null && nanos != null) {
      String problem = "has nanoseconds, which only a text column retains, so the column is text.";
      notes.add(FileNotes.warning(describeValue(name, nanos) + problem, null));
    }
    if (type.equals("BLOB")) {
      checkEncoding(name, column);
    }
    if (type.startsWith("TIMESTAMP") && options.zone() == null) {
      checkOffsets(name, column, type, isNew);
    }
    return new ColumnFormat(
        type,
        SqlType.of(type),
        number ? decimal(name, column, interpretation) : '.',
        isTemporal(type) ? order(name, column, interpretation) : DateOrder.YMD,
        isTemporal(type) ? options.pattern() : null,
        options.zone(),
        column.isBase64(),
        column.fractionDigits());
  }

  private void checkEncoding(String name, ColumnProfile column) {
    LocatedValue first = column.first();
    LocatedValue plain = column.firstNotBase64();
    LocatedValue encoded = column.firstEncoded();
    String advice = " For another encoding, load a VARCHAR column and convert it with SQL.";
    if (plain != null && encoded != null) {
      String problem =
          "looks encoded, but the column is not all Base64 and would be read in DuckDB's notation, where each \\x precedes one byte.";
      notes.add(FileNotes.error(describeValue(name, encoded) + problem + advice, null));
    } else if (plain == null && first != null && WORD_OR_HEX.matcher(first.value()).matches()) {
      String problem =
          describeValue(name, first)
              + "looks like a word or hexadecimal digits, but binary values are decoded as Base64."
              + advice;
      // The Base64 of three bytes often looks like that by chance.
      notes.add(
          first.value().length() > 4
              ? FileNotes.error(problem, null)
              : FileNotes.warning(problem, null));
    }
  }

  private @Nullable Interpretation interpretationOf(ColumnProfile column) {
    for (Interpretation interpretation : Interpretation.values()) {
      if (column.fits(interpretation) && isAllowed(column, interpretation)) {
        return interpretation;
      }
    }
    // If invalid rows are to be skipped, a few values of another type do not make the whole column
    // text; their rows are rejected instead.
    Interpretation closest = options.rejectRows() ? closestInterpretation(column) : null;
    return closest != null && column.hasFewMismatches(closest) ? closest : null;
  }

  private static @Nullable Interpretation closestInterpretation(ColumnProfile column) {
    return column.bestInterpretation(interpretation -> isAllowed(column, interpretation));
  }

  private static boolean isAllowed(ColumnProfile column, Interpretation interpretation) {
    if (interpretation.isNumber() || interpretation == Interpretation.BOOLEAN) {
      return column.leadingZeroNumber() == null && column.quotedNumber() == null;
    }
    return true;
  }

  /**
   * Returns a warning if the column is text although most of its values have another type,
   * otherwise null.
   */
  private @Nullable FileNote textColumnWarning(String name, ColumnProfile column) {
    LocatedValue quoted = column.quotedNumber();
    if (quoted != null && column.hasStoredNumbers()) {
      return FileNotes.warning(
          describeValue(name, quoted)
              + "is a string among numbers and makes the column text. To load numbers, create the"
              + " table with a number column first.",
          null);
    }
    Interpretation closest = closestInterpretation(column);
    LocatedValue mismatch = closest == null ? null : column.firstMismatch(closest);
    if (closest == null || mismatch == null) {
      return aboutUnits(name, column);
    }
    String type = column.typeOf(closest, false);
    if (type.equals(TEXT)
        || (type.equals("TIME") && DURATION.matcher(mismatch.value()).matches())) {
      return null;
    }
    String problem =
        describeValue(name, mismatch) + "makes the column text; other values are " + type + ". ";
    SuspectRows.SuspectRow suspect = file.suspectRows().find(mismatch.line());
    if (suspect != null) {
      return FileNotes.warning(problem + suspect.advice(options.tool()), suspect.option());
    }
    if (column.hasOnlyPlaceholders(closest) || !column.hasFewMismatches(closest)) {
      return placeholderWarning(problem, column);
    }
    String advice = "Correct the value to match the other values, or leave out such rows with ";
    return FileNotes.warning(
        problem + advice + with(FileOption.ON_ERROR, "report") + ".", FileOption.ON_ERROR);
  }

  private static @Nullable FileNote aboutUnits(String name, ColumnProfile column) {
    LocatedValue quantity = column.withUnit();
    return quantity == null
        ? null
        : FileNotes.warning(
            describeValue(name, quantity)
                + "has a unit or currency, so the column is text and is not summed or sorted as"
                + " numbers. Remove the unit in the file, or extract the number with SQL after"
                + " loading.",
            null);
  }

  /**
   * Returns a warning that names the value that forces this column to be text, although it has
   * {@code otherType} in another file. See {@link RowFile#explainText}.
   */
  @Nullable FileNote explainText(
      String name, ColumnProfile column, String otherType, String otherFile) {
    LocatedValue first = column.first();
    if (first == null
        || column.leadingZeroNumber() != null
        || textColumnWarning(name, column) != null) {
      return null;
    }
    LocatedValue cause = column.firstWord() == null ? first : column.firstWord();
    String problem =
        describeValue(name, cause)
            + "makes the column text; the column is %s in %s. ".formatted(otherType, otherFile);
    return ColumnProfile.isPlaceholder(cause.value())
        ? placeholderWarning(problem, column)
        : FileNotes.warning(
            problem
                + "Correct the value so that the column has the same type in"
                + " all files, or create the table first to choose the column's type.",
            null);
  }

  private FileNote placeholderWarning(String problem, ColumnProfile column) {
    if (column.placeholders().isEmpty()) {
      return FileNotes.warning(problem.strip(), null);
    }
    Set<String> markers = new TreeSet<>(options.missing());
    markers.addAll(column.placeholders());
    FileOption option = markers.size() > 1 ? FileOption.NULL_VALUES : FileOption.NULL;
    return FileNotes.warning(
        problem
            + "If the value means NULL, specify "
            + with(option, String.join(",", markers))
            + ".",
        option);
  }

  private void checkOffsets(String name, ColumnProfile column, String type, boolean isNew) {
    LocatedValue local = column.withoutOffset();
    LocatedValue shifted = column.withOffset();
    String option = with(FileOption.TIME_ZONE, "UTC");
    if (!type.equals(INSTANT)) {
      if (shifted != null) {
        String problem =
            "has a UTC offset, which a TIMESTAMP column does not store. Specify the time zone of the column, for example %s.";
        notes.add(
            FileNotes.error(
                describeValue(name, shifted) + problem.formatted(option), FileOption.TIME_ZONE));
      }
    } else if (local != null && (isNew || column.hasZone())) {
      String problem = describeValue(name, local) + "has no UTC offset, but other values have one";
      String advice =
          ". Specify the time zone of values without an offset, for" + " example " + option + ".";
      // If all other values are in UTC, UTC is the only plausible time zone.
      boolean ambiguous = shifted != null || !column.hasZone();
      notes.add(
          ambiguous
              ? FileNotes.error(problem + advice, FileOption.TIME_ZONE)
              : FileNotes.warning(problem + "; it is read as UTC" + advice, FileOption.TIME_ZONE));
    }
  }

  private static boolean fits(Interpretation interpretation, String type) {
    return isNumber(type)
        ? interpretation.isNumber()
        : isTemporal(type)
            && !interpretation.isNumber()
            && interpretation != Interpretation.BOOLEAN;
  }

  private char decimal(String name, ColumnProfile column, @Nullable Interpretation interpretation) {
    if (options.decimal() != null) {
      return options.decimal();
    }
    LocatedValue ambiguous = column.ambiguousNumber();
    if (ambiguous == null
        || (interpretation != null
            && column.mismatchCount(Interpretation.POINT)
                != column.mismatchCount(Interpretation.COMMA))) {
      return interpretation == Interpretation.COMMA ? ',' : '.';
    }
    if (file.evidence().decimal() != null) {
      return file.evidence().decimal();
    }
    if (loadEvidence.decimal() != null) {
      return loadEvidence.decimal();
    }
    if (ambiguous.value().indexOf(',') >= 0 || delimiter.equals(";")) {
      String problem = "is ambiguous: the decimal separator could be a point or a comma";
      refuse(describeValue(name, ambiguous) + problem, FileOption.DECIMAL, "point", "comma");
    }
    return '.';
  }

  private DateOrder order(
      String name, ColumnProfile column, @Nullable Interpretation interpretation) {
    if (options.order() != null) {
      return options.order();
    }
    if (interpretation == null
        || interpretation == Interpretation.YMD
        || interpretation == Interpretation.PATTERN) {
      return DateOrder.YMD;
    }
    LocatedValue ambiguous = column.ambiguousDate();
    if (ambiguous == null
        || column.mismatchCount(Interpretation.DMY) != column.mismatchCount(Interpretation.MDY)) {
      return interpretation == Interpretation.MDY ? DateOrder.MDY : DateOrder.DMY;
    }
    if (file.evidence().order() != null) {
      return file.evidence().order();
    }
    if (loadEvidence.order() != null) {
      return loadEvidence.order();
    }
    String problem = "is ambiguous: the day or the month could come first";
    refuse(describeValue(name, ambiguous) + problem, FileOption.DATE_FORMAT, "dmy", "mdy");
    return DateOrder.DMY;
  }

  private void refuse(String problem, FileOption option, String one, String other) {
    String advice = ". Specify " + with(option, one) + " or " + with(option, other) + ".";
    notes.add(FileNotes.error(problem + advice, option));
  }

  private static String describeValue(String column, LocatedValue located) {
    return FileNotes.positionPrefix(located.line(), column)
        + FileNotes.quoted(located.value())
        + " ";
  }

  private String with(FileOption option, String value) {
    return option.with(value, options.tool());
  }

  private static boolean isNumber(String type) {
    return SqlType.of(type).isNumber();
  }

  private static boolean isTemporal(String type) {
    return SqlType.of(type).hasDate() || SqlType.of(type) == SqlType.TIME;
  }
}
