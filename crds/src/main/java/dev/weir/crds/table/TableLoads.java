package dev.weir.crds.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.RemovedFileOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Determines which files of a Table's spec have not been loaded yet. */
public final class TableLoads {
  private static final int WARNINGS_MAX = 50;

  private TableLoads() {}

  /**
   * Returns the files that remain to be loaded, in order. An interrupted sequence resumes where it
   * stopped. The list is empty if the table had rows before the first load: initial data is never
   * added to rows from another source.
   *
   * @param status the status of the last apply, in which the loader maintains {@link
   *     TableStatus#loaded()}
   * @throws WeirException BAD_REQUEST if a source is invalid
   */
  public static List<TableLoad> pending(TableSpec spec, TableStatus status) {
    Long rows = status.rows();
    boolean filledByOthers = status.loaded().isEmpty() && rows != null && rows > 0;
    if (filledByOthers) {
      return List.of();
    }
    List<TableLoad> loads = new ArrayList<>();
    for (LoadSource source : spec.load()) {
      if (!status.loaded().contains(source.source())) {
        loads.add(load(source));
      }
    }
    return loads;
  }

  /** Returns {@code status} with {@code load} recorded as committed. */
  public static TableStatus loaded(TableStatus status, TableLoad load, List<String> warnings) {
    List<String> loaded = new ArrayList<>(status.loaded());
    loaded.add(load.source());
    return new TableStatus(
        status.conditions(),
        status.observedGeneration(),
        status.table(),
        status.uuid(),
        status.rows(),
        status.bytes(),
        status.files(),
        loaded,
        withWarnings(status.warnings(), load.source(), warnings),
        status.lastError(),
        status.dynamic());
  }

  private static List<String> withWarnings(List<String> before, String source, List<String> added) {
    List<String> all = new ArrayList<>(before);
    added.forEach(warning -> all.add(prefix(source) + warning));
    if (all.size() > WARNINGS_MAX) {
      all.subList(WARNINGS_MAX - 1, all.size()).clear();
      all.add(prefix(source) + "Further warnings are not shown.");
    }
    return all;
  }

  /**
   * Returns the warnings of an earlier status, or none if the table no longer has its loads,
   * because it was dropped and created again.
   *
   * @param loaded the sources that the table records as loaded
   */
  public static List<String> warningsOf(TableStatus before, List<String> loaded) {
    if (!loaded.containsAll(before.loaded())) {
      return List.of();
    }
    // Releases before 0.2.0 stored warnings that quote values.
    return before.warnings().stream()
        .map(warning -> warning.replaceFirst("(?s)(: .*?)['\"].*", "$1…"))
        .toList();
  }

  private static String prefix(String source) {
    return source + ": ";
  }

  private static TableLoad load(LoadSource source) {
    return new TableLoad(
        source.source(),
        LoadLocation.parse(source.source()),
        formatOf(source),
        source.rowNumberColumn(),
        source.columns(),
        RemovedFileOption.migrate(source.options()),
        source.sha256());
  }

  private static LoadFormat formatOf(LoadSource source) {
    LoadFormat given = source.format();
    return given == null ? formatByName(source.source()) : given;
  }

  private static LoadFormat formatByName(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (lower.endsWith(".parquet")) {
      return LoadFormat.PARQUET;
    }
    if (lower.matches(".*\\.(csv|tsv|txt)(\\.gz|\\.zst)?")) {
      return LoadFormat.CSV;
    }
    if (lower.matches(".*\\.(json|ndjson|jsonl)(\\.gz|\\.zst)?")) {
      return LoadFormat.JSON;
    }
    if (lower.endsWith(".xlsx")) {
      return LoadFormat.XLSX;
    }
    throw new WeirException(
        ErrorCode.BAD_REQUEST,
        "cannot infer the format of " + name + " from its extension",
        "set format to Parquet, Csv, Json or Xlsx");
  }
}
