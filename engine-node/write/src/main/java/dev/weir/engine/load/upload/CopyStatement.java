package dev.weir.engine.load.upload;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The COPY statement that loads an upload. All input from the request is quoted or validated, to
 * prevent SQL injection.
 *
 * @param table the quoted table name
 * @param columns the quoted table columns in the file's column order; empty to match by the file's
 *     column names
 * @param options the COPY options, with quoted values
 */
public record CopyStatement(String table, List<String> columns, List<String> options) {
  private static final Pattern OPTION = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,63}");

  /** The request parameter that identifies the client sending the file. */
  static final String ORIGIN = "origin";

  /** The request parameter that marks the body as an archive of files. */
  static final String ARCHIVE = "archive";

  private static final String COLUMNS = "columns";
  private static final Set<String> RESERVED_PARAMETERS =
      Set.of("format", "name", ORIGIN, COLUMNS, ARCHIVE);

  /**
   * @param table {@code namespace.table}
   * @param parameters the options by name, written as {@code onError} or {@code on_error}
   */
  public static CopyStatement of(
      String table, @Nullable String format, Map<String, List<String>> parameters) {
    List<String> options = new ArrayList<>();
    if (format != null) {
      options.add("FORMAT " + SqlText.string(format));
    }
    new TreeMap<>(parameters)
        .forEach(
            (name, values) -> {
              if (!RESERVED_PARAMETERS.contains(name)) {
                options.add(optionName(name) + " " + SqlText.string(values.getLast()));
              }
            });
    return new CopyStatement(tableName(table), columns(parameters), options);
  }

  /** Returns the statement that loads the referenced file. */
  public String from(String reference) {
    return from(List.of(reference));
  }

  /** Returns the statement that loads the referenced files together. */
  public String from(List<String> references) {
    String files = String.join(", ", references.stream().map(SqlText::string).toList());
    String list = columns.isEmpty() ? "" : " (" + String.join(", ", columns) + ")";
    String source = "COPY " + table + list + " FROM " + files;
    return options.isEmpty() ? source : source + " (" + String.join(", ", options) + ")";
  }

  /** Parses and quotes the comma-separated {@code columns} parameter. */
  private static List<String> columns(Map<String, List<String>> parameters) {
    return parameters.getOrDefault(COLUMNS, List.of()).stream()
        .flatMap(names -> Stream.of(names.split(",")))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .map(SqlText::name)
        .toList();
  }

  /** Quotes {@code namespace.table}, splitting it at the last dot. */
  private static String tableName(String table) {
    int dot = table.lastIndexOf('.');
    if (dot <= 0 || dot == table.length() - 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + table + "' is not a valid table name.",
          "Write it as namespace.table.");
    }
    return SqlText.name(table.substring(0, dot)) + "." + SqlText.name(table.substring(dot + 1));
  }

  /**
   * Converts a parameter name such as {@code onError} to an option name such as {@code ON_ERROR}.
   */
  private static String optionName(String parameter) {
    if (!OPTION.matcher(parameter).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + parameter + "' is not a valid option name.",
          "Use letters, digits and _ in option names, as in onError=report.");
    }
    return parameter.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
  }
}
