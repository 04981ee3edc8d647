package dev.weir.formats;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.RowCursor;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the text with which database tools export NULL. It is still loaded as a string unless an
 * option names it. Not thread-safe.
 */
final class NullText {
  static final int LENGTH_MAX = 4;

  private static final Set<String> SPELLINGS = Set.of("NULL", "null", "\\N");

  private String spelling = "";
  private String position = "";
  private long count;

  /** Whether the file has several spellings, or quotes one, which may mark it as a string. */
  private boolean doubtful;

  static boolean isSpelling(String value) {
    return value.length() <= LENGTH_MAX && SPELLINGS.contains(value);
  }

  /** Examines a value that the options do not read as NULL. */
  void add(RowCursor row, int index, String column, String value) {
    if (!isSpelling(value)) {
      return;
    }
    if (count == 0) {
      spelling = value;
      position = FileNotes.positionPrefix(row.line(), column);
    }
    count += value.equals(spelling) ? 1 : 0;
    doubtful |= row.isQuoted(index) || !value.equals(spelling);
  }

  /** Returns a warning if the text occurs. */
  Optional<FileNote> findNote(FileOption.Tool tool) {
    if (count == 0) {
      return Optional.empty();
    }
    String message =
        String.format(
            Locale.ROOT,
            "%s'%s' is read as text%s. If the value means NULL, specify %s.",
            position,
            spelling,
            count == 1 ? "" : String.format(Locale.ROOT, ", %,d times in all", count),
            FileOption.NULL.with(spelling, tool));
    return Optional.of(
        new FileNote(
            message,
            FileOption.NULL.name(FileOption.Tool.REST),
            false,
            doubtful ? null : spelling,
            null,
            null));
  }
}
