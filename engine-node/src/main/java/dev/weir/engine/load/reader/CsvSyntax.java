package dev.weir.engine.load.reader;

/**
 * How delimited text marks its values.
 *
 * @param delimiter between values; one character or more
 * @param quote that encloses a value
 * @param escape that stands before a quote inside of a quoted value; the quote itself when doubled
 * @param comment lines that begin with it are no rows; 0: none
 * @param padded blanks around values are not part of them
 */
public record CsvSyntax(String delimiter, char quote, char escape, char comment, boolean padded) {
  static final CsvSyntax USUAL = new CsvSyntax(",", '"', '"', (char) 0, false);

  CsvSyntax withDelimiter(String other) {
    return new CsvSyntax(other, quote, escape, comment, padded);
  }

  CsvSyntax withPadded(boolean now) {
    return new CsvSyntax(delimiter, quote, escape, comment, now);
  }
}
