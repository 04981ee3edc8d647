package dev.weir.formats.source;

import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import org.jspecify.annotations.Nullable;

/** Builds the warnings and errors about an input file in a consistent format. */
public final class FileNotes {
  private static final int VALUE_LENGTH_MAX = 60;

  private FileNotes() {}

  /**
   * Returns a warning: the file is loaded, but with an assumption that {@code option} can override.
   */
  public static FileNote warning(String message, @Nullable FileOption option) {
    return new FileNote(message, option == null ? null : option.name(FileOption.Tool.REST), false);
  }

  /** Returns an error: the file is not loaded unless {@code option} is specified. */
  public static FileNote error(String message, @Nullable FileOption option) {
    return new FileNote(message, option == null ? null : option.name(FileOption.Tool.REST), true);
  }

  /** Returns an error that {@code option} resolves, probably with {@code value}. */
  public static FileNote error(String message, FileOption option, String value) {
    return new FileNote(message, option.name(FileOption.Tool.REST), true, value, null, null);
  }

  /** Returns the error for a row that cannot be read, with the text of that row. */
  public static FileNote unreadableRow(String message, String text, @Nullable String statement) {
    return new FileNote(
        message, FileOption.ON_ERROR.name(FileOption.Tool.REST), true, null, text, statement);
  }

  /**
   * Returns the "line …, column …: " prefix of a message.
   *
   * @param column empty if the message concerns the whole row
   */
  public static String positionPrefix(long line, String column) {
    return "line " + line + (column.isEmpty() ? "" : ", column " + column) + ": ";
  }

  /** Quotes a value for a message, truncated and on one line. */
  public static String quoted(String value) {
    String shown = Excerpts.of(value, VALUE_LENGTH_MAX);
    return "'" + shown.replaceAll("\\R", " ") + "'";
  }
}
