package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.RemovedFileOption;
import dev.weir.engine.write.table.NearestName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of a load, from a COPY statement or the query string of an upload. Immutable.
 *
 * @param format the file format
 * @param columns the target columns in the file's column order; empty to match by the file's column
 *     names
 * @param replaceRows whether rows with an existing key replace the old rows instead of failing the
 *     load
 * @param rejectRows whether unreadable rows are skipped and reported instead of failing the load
 * @param primaryKey the primary key if the table is to be created; empty for none
 * @param generateKey the name of a BIGINT column to fill with row numbers; null for none
 * @param loadId an idempotency key: a load with an already committed ID is skipped; null to always
 *     load
 * @param sha256 the comma-separated hexadecimal checksums of the files; null to skip verification
 * @param existing what to do if the table already exists
 * @param hivePartitioning whether directory names such as {@code year=2024} supply column values
 * @param text the options that describe how the file is formatted
 * @param tool the client whose option syntax is used in messages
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
    IfExists existing,
    boolean hivePartitioning,
    Map<FileOption, String> text,
    FileOption.Tool tool) {

  /** What a load does if the table already exists. */
  public enum IfExists {
    APPEND,
    REPLACE,
    FAIL
  }

  /** The input file formats. AUTO detects the format from the file's content and name. */
  public enum Format {
    AUTO,
    PARQUET,
    CSV,
    JSON,
    XLSX
  }

  /** Aliases for options, as DuckDB names them. */
  private static final Map<String, FileOption> ALIASES =
      Map.of(
          "delim", FileOption.DELIMITER,
          "sep", FileOption.DELIMITER,
          "nullstr", FileOption.NULL);

  /**
   * Parses options given in the syntax of any client.
   *
   * @param columns the target columns; empty to match by the file's column names
   * @param tool the client whose option syntax is used in messages
   * @throws WeirException BAD_REQUEST for an unknown option or an invalid value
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
    IfExists existing = IfExists.APPEND;
    boolean hivePartitioning = true;
    Map<FileOption, String> text = new EnumMap<>(FileOption.class);
    for (Map.Entry<String, String> given : options.entrySet()) {
      String value = given.getValue();
      FileOption option = option(given.getKey(), value, tool);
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
        case HIVE_PARTITIONING ->
            hivePartitioning = !choice(option.name(tool), value, "true", "false");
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
        hivePartitioning,
        Map.copyOf(text),
        tool);
  }

  /** Returns the column values that the directories of a file supply. */
  List<PartitionValues.Value> partitionValues(LoadFile file) {
    return hivePartitioning ? PartitionValues.of(file) : List.of();
  }

  private static FileOption option(String name, String value, FileOption.Tool tool) {
    if (RemovedFileOption.find(name).orElse(null) instanceof RemovedFileOption removed) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the option " + name + " has been removed",
          removed.upgradeStep(value, tool));
    }
    FileOption other = ALIASES.get(name.toLowerCase(Locale.ROOT));
    return other != null ? other : FileOption.find(name).orElseThrow(() -> unknown(name, tool));
  }

  private static WeirException unknown(String name, FileOption.Tool tool) {
    List<String> known =
        Stream.of(FileOption.values()).map(option -> option.name(tool)).sorted().toList();
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "unknown option " + name,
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
              ErrorCode.BAD_REQUEST, "unknown format " + value, "Use csv, json, parquet or xlsx.");
    };
  }

  private static IfExists existing(String value, FileOption.Tool tool) {
    for (IfExists known : IfExists.values()) {
      if (known.name().equalsIgnoreCase(value)) {
        return known;
      }
    }
    String name = FileOption.IF_EXISTS.name(tool);
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        name + " cannot be " + value,
        name + " must be append (the default), replace or fail.");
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
        name + " must be " + no + " (the default) or " + yes + ".");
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
