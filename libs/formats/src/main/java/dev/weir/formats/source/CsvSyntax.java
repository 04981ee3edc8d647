package dev.weir.formats.source;

/**
 * The dialect of a delimited text file.
 *
 * @param delimiter the value separator, of one or more characters
 * @param quote the character that encloses a value
 * @param escape the character that escapes a quote inside a quoted value; equal to {@code quote} if
 *     quotes are doubled
 * @param comment the character that starts a comment line; 0 for none
 * @param padded whether whitespace around values is ignored
 */
public record CsvSyntax(String delimiter, char quote, char escape, char comment, boolean padded) {
  CsvSyntax withDelimiter(String other) {
    return new CsvSyntax(other, quote, escape, comment, padded);
  }

  CsvSyntax withPadded(boolean now) {
    return new CsvSyntax(delimiter, quote, escape, comment, now);
  }
}
