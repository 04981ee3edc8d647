package dev.weir.apply;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.ObjectReference;
import dev.weir.crds.table.LoadLocation;
import dev.weir.crds.table.TableLoad;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the COPY statement that loads an object from the warehouse's store or a connection. All
 * names and values are quoted.
 */
final class CopyStatementBuilder {
  private static final Pattern OPTION = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,63}");

  private CopyStatementBuilder() {}

  /**
   * Returns the COPY statement.
   *
   * @param table {@code namespace.table}, split at the last dot
   * @throws WeirException BAD_REQUEST if an option name is malformed
   */
  static String sql(String table, TableLoad load, LoadLocation.BucketObject object) {
    int dot = table.lastIndexOf('.');
    String columns =
        load.columns().isEmpty()
            ? ""
            : load.columns().stream()
                .map(SqlText::name)
                .collect(Collectors.joining(", ", " (", ")"));
    return "COPY %s.%s%s FROM %s (%s)"
        .formatted(
            SqlText.name(table.substring(0, dot)),
            SqlText.name(table.substring(dot + 1)),
            columns,
            SqlText.string(new ObjectReference(object.connection(), object.key()).toString()),
            String.join(", ", options(load)));
  }

  private static List<String> options(TableLoad load) {
    List<String> options = new ArrayList<>();
    options.add("FORMAT " + load.format().name());
    // LOAD_ID makes the load idempotent, so it can be retried when the outcome is unknown.
    options.add("LOAD_ID " + SqlText.string(load.source()));
    if (load.rowNumberColumn() != null) {
      options.add("GENERATE_KEY " + SqlText.string(load.rowNumberColumn()));
    }
    if (load.sha256() != null) {
      options.add("SHA256 " + SqlText.string(load.sha256()));
    }
    load.options()
        .forEach((name, value) -> options.add(optionName(name) + " " + SqlText.string(value)));
    return options;
  }

  /**
   * Converts an upload option name such as {@code dateFormat} to its SQL form, {@code DATE_FORMAT}.
   */
  private static String optionName(String name) {
    if (!OPTION.matcher(name).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "\"" + name + "\" is not a valid COPY option",
          "Use an option name such as delimiter or dateFormat.");
    }
    return name.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
  }
}
