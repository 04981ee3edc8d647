package dev.weir.engine.load.reader;

import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import org.jspecify.annotations.Nullable;

/** Builds the warnings and refusals about a file, so that all have one form. Stateless. */
final class Notes {
  private static final int VALUE_LENGTH_MAX = 60;

  private Notes() {}

  /** The file is loaded, but a choice was made that {@code option} settles. */
  static FileNote warning(String message, @Nullable FileOption option) {
    return new FileNote(message, option == null ? null : option.name(FileOption.Tool.REST), false);
  }

  /** The file is not loaded without {@code option}. */
  static FileNote refusal(String message, FileOption option) {
    return new FileNote(message, option.name(FileOption.Tool.REST), true);
  }

  /**
   * The start of a message.
   *
   * @param column empty for the whole row
   */
  static String place(long line, String column) {
    return "line " + line + (column.isEmpty() ? "" : ", column " + column) + ": ";
  }

  /** A value in quotes, shortened and on one line. */
  static String quoted(String value) {
    String shown =
        value.length() > VALUE_LENGTH_MAX ? value.substring(0, VALUE_LENGTH_MAX) + "…" : value;
    return "'" + shown.replaceAll("\\R", " ") + "'";
  }
}
