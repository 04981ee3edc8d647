package dev.weir.formats.source;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A delimited text file as a source of rows.
 *
 * @param skip the number of leading lines to skip
 */
public record TextRows(TextSource source, CsvSyntax syntax, int skip) implements RowOrigin {
  private static final int SAMPLE_ROWS = 1_000;

  /** Matches Excel's {@code sep=} first line, which declares the delimiter. */
  private static final Pattern SEPARATOR_LINE = Pattern.compile("(?is)sep=(.)\r?\n.*");

  public static TextRows of(Path file, TextOptions options) throws IOException {
    TextSource source = TextSource.of(file, options);
    String text;
    try {
      text = source.sample();
    } catch (IOException failure) {
      throw source.toReadError(failure);
    }
    CsvSyntax specified = options.syntax();
    Matcher separator = SEPARATOR_LINE.matcher(text);
    boolean declared = options.delimiter() == null && options.skip() == 0 && separator.matches();
    if (declared) {
      specified = specified.withDelimiter(separator.group(1));
    }
    return new TextRows(
        source,
        CsvSyntaxDetector.find(text, specified, declared || options.delimiter() != null),
        declared ? 1 : options.skip());
  }

  @Override
  public RowCursor open(long linesAbove, int width) throws IOException {
    CsvParser parser = new CsvParser(source.reader(), syntax);
    parser.skipLines(Math.max(skip, linesAbove));
    return parser;
  }

  @Override
  public List<SampleRow> sample(long linesAbove) throws IOException {
    List<SampleRow> rows = new ArrayList<>();
    try (CsvParser parser = new CsvParser(new StringReader(source.sample()), syntax)) {
      parser.skipLines(Math.max(skip, linesAbove));
      while (rows.size() < SAMPLE_ROWS && parser.next()) {
        if (!parser.isBlank()) {
          rows.add(SampleRow.of(parser));
        }
      }
    }
    return rows;
  }

  @Override
  public Map<FileOption, String> effectiveOptions() {
    Map<FileOption, String> found = new EnumMap<>(FileOption.class);
    found.put(FileOption.ENCODING, source.charset().name().toLowerCase(Locale.ROOT));
    found.put(FileOption.DELIMITER, delimiter().replace("\t", "\\t"));
    found.put(FileOption.QUOTE, character(syntax.quote()));
    found.put(FileOption.ESCAPE, character(syntax.escape()));
    if (syntax.comment() != 0) {
      found.put(FileOption.COMMENT, character(syntax.comment()));
    }
    return found;
  }

  /**
   * Formats a single-character option, such as the quote character. {@link Character#MAX_VALUE}
   * means that the option is disabled.
   */
  private static String character(char c) {
    return c == Character.MAX_VALUE ? "" : String.valueOf(c);
  }

  @Override
  public List<FileNote> notes() {
    return source.notes();
  }

  @Override
  public String delimiter() {
    return syntax.delimiter();
  }

  @Override
  public WeirException toReadError(IOException failure) {
    return source.toReadError(failure);
  }
}
