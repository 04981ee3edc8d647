package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FileOption;
import dev.weir.engine.write.NearestName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a file is loaded: what COPY says in brackets, and an upload in its query. Immutable.
 *
 * @param format of the file
 * @param columns of the table that the file's go to, in the order of the file; empty: as the file
 *     names them
 * @param replaceRows rows of the same key are replaced; otherwise they are an error
 * @param rejectRows rows that cannot be read are put aside and reported; otherwise the load is
 *     refused
 * @param primaryKey of the table when it is to be made; empty: the table must be there
 * @param generateKey name of a BIGINT column that numbers the rows; null: none
 * @param loadId a load of the same id that has happened is not repeated; null: it is
 * @param sha256 of each file, in hexadecimal and separated by commas; null: any
 * @param existing what happens to a table that is there
 * @param text what was said about how the file is written
 * @param tool whose words messages use
 */
public record LoadOptions(
    Format format,
    List<String> columns,
    boolean replaceRows,
    boolean rejectRows,
    List<String> primaryKey,
    @Nullable String generateKey,
    @Nullable String loadId,
    @Nullable String sha256,
    Existing existing,
    Map<FileOption, String> text,
    FileOption.Tool tool) {

  /** What a load does to a table that is there: add to it, take its place, leave it alone. */
  public enum Existing {
    APPEND,
    REPLACE,
    FAIL
  }

  /** Formats of files; AUTO: by its content and name. */
  public enum Format {
    AUTO,
    PARQUET,
    CSV,
    JSON,
    XLSX
  }

  /** Other names of options, which SQL engines and earlier versions use. */
  private static final Map<String, FileOption> OTHER_NAMES =
      Map.of(
          "delim", FileOption.DELIMITER,
          "sep", FileOption.DELIMITER,
          "nullstr", FileOption.NULL,
          "key_column", FileOption.GENERATE_KEY,
          "rejects", FileOption.ON_ERROR);

  /**
   * Options by name, as any tool writes it.
   *
   * @param columns of the table that the file's go to; empty: as the file names them
   * @param tool whose words messages use
   * @throws WeirException BAD_REQUEST for a name or value that is not known
   */
  public static LoadOptions of(
      Map<String, String> options, List<String> columns, FileOption.Tool tool) {
    Format format = Format.AUTO;
    boolean replace = false;
    boolean reject = false;
    List<String> primaryKey = List.of();
    String generateKey = null;
    String loadId = null;
    String sha256 = null;
    Existing existing = Existing.APPEND;
    Map<FileOption, String> text = new EnumMap<>(FileOption.class);
    for (Map.Entry<String, String> given : options.entrySet()) {
      String value = given.getValue();
      if (given.getKey().equalsIgnoreCase("mode")) {
        replace = choice("mode", value, "append", "replace");
        continue;
      }
      FileOption option = option(given.getKey(), tool);
      switch (option) {
        case FORMAT -> format = format(value);
        case ON_CONFLICT -> replace = choice(option.name(tool), value, "error", "replace");
        case ON_ERROR -> {
          reject = choice(option.name(tool), value, "fail", "report");
          text.put(option, value);
        }
        case PRIMARY_KEY -> primaryKey = names(value);
        case GENERATE_KEY -> generateKey = value;
        case LOAD_ID -> loadId = value;
        case SHA256 -> sha256 = value;
        case IF_EXISTS -> existing = existing(value, tool);
        default -> text.put(option, value);
      }
    }
    return new LoadOptions(
        format,
        List.copyOf(columns),
        replace,
        reject,
        primaryKey,
        generateKey == null || generateKey.isBlank() ? null : generateKey,
        loadId,
        sha256,
        existing,
        Map.copyOf(text),
        tool);
  }

  private static FileOption option(String name, FileOption.Tool tool) {
    FileOption other = OTHER_NAMES.get(name.toLowerCase(Locale.ROOT));
    return other != null ? other : FileOption.find(name).orElseThrow(() -> unknown(name, tool));
  }

  private static WeirException unknown(String name, FileOption.Tool tool) {
    List<String> known =
        Stream.of(FileOption.values()).map(option -> option.name(tool)).sorted().toList();
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "no option " + name,
        NearestName.of(name, known)
            .map(nearest -> "Did you mean " + nearest + "?")
            .orElse("Options: " + String.join(", ", known)));
  }

  private static Format format(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "auto", "" -> Format.AUTO;
      case "parquet" -> Format.PARQUET;
      case "csv", "tsv" -> Format.CSV;
      case "json", "ndjson", "jsonl" -> Format.JSON;
      case "xlsx", "excel" -> Format.XLSX;
      default ->
          throw new WeirException(
              ErrorCode.BAD_REQUEST,
              "no format " + value,
              "Formats are csv, json, parquet and xlsx.");
    };
  }

  private static Existing existing(String value) {
    for (Existing known : Existing.values()) {
      if (known.name().equalsIgnoreCase(value)) {
        return known;
      }
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "if_exists cannot be " + value,
        "if_exists is append (the default), fail or replace.");
  }

  private static Existing existing(String value, FileOption.Tool tool) {
    for (Existing known : Existing.values()) {
      if (known.name().equalsIgnoreCase(value)) {
        return known;
      }
    }
    String name = FileOption.IF_EXISTS.name(tool);
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        name + " cannot be " + value,
        name + " is append (the default), replace or fail.");
  }

  private static boolean choice(String name, String value, String no, String yes) {
    if (value.equalsIgnoreCase(yes)) {
      return true;
    }
    if (value.equalsIgnoreCase(no)) {
      return false;
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        name + " cannot be " + value,
        name + " is " + no + " (the default) or " + yes + ".");
  }

  private static List<String> names(String value) {
    List<String> names = new ArrayList<>();
    for (String name : value.split(",", -1)) {
      if (!name.isBlank()) {
        names.add(name.strip());
      }
    }
    return List.copyOf(names);
  }
}
