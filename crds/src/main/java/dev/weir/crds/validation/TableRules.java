package dev.weir.crds.validation;

import dev.weir.contracts.error.WeirException;
import dev.weir.crds.table.Column;
import dev.weir.crds.table.LoadLocation;
import dev.weir.crds.table.LoadSource;
import dev.weir.crds.table.TableSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Validation rules for tables that the CRD schema cannot express. */
final class TableRules {

  /** Matches DATE and every spelling of the timestamp types, but not lists of them. */
  private static final Pattern TEMPORAL = Pattern.compile("(?i)(DATE|TIMESTAMP)[^\\[]*");

  /** Matches every spelling of the timestamp and integer types, but not lists of them. */
  private static final Pattern VERSION =
      Pattern.compile(
          "(?i)DATETIME|TIMESTAMP[^\\[]*|U?(TINY|SMALL|BIG)?INT(EGER|\\d+)?|LONG|SHORT");

  private static final Duration TARGET_LAG_MAX = Duration.ofDays(365);

  private TableRules() {}

  static List<Problem> check(TableSpec spec) {
    List<Problem> problems = new ArrayList<>();
    if (spec.dynamic() != null) {
      return spec.dynamic().parseTargetLag().compareTo(TARGET_LAG_MAX) > 0
          ? List.of(Problem.of("spec.dynamic.targetLag", "must be at most 365 days", null))
          : List.of();
    }
    Set<String> names = new HashSet<>();
    for (int i = 0; i < spec.columns().size(); i++) {
      Column column = spec.columns().get(i);
      if (!names.add(column.name().toLowerCase(Locale.ROOT))) {
        problems.add(
            Problem.of(
                ResourcePaths.item("spec.columns", i) + ".name",
                "duplicate column name \""
                    + column.name()
                    + "\"; column names are case-insensitive",
                null));
      }
    }
    List<String> columns = spec.columns().stream().map(Column::name).toList();
    for (int i = 0; i < spec.load().size(); i++) {
      checkLoad(ResourcePaths.item("spec.load", i), spec.load().get(i), columns, problems);
    }
    if (spec.retention().rows() != null) {
      checkRowRetention(spec.retention().rows().column(), spec.columns(), problems);
    }
    if (spec.streaming() != null && spec.streaming().versionColumn() != null) {
      checkVersionColumn(spec.streaming().versionColumn(), spec, problems);
    }
    return problems;
  }

  private static void checkVersionColumn(String name, TableSpec spec, List<Problem> problems) {
    List<String> suitable =
        spec.columns().stream()
            .filter(column -> VERSION.matcher(column.type().strip()).matches())
            .map(Column::name)
            .filter(column -> !spec.primaryKey().contains(column))
            .toList();
    String path = "spec.streaming.versionColumn";
    if (spec.primaryKey().isEmpty()) {
      problems.add(Problem.of(path, "a version column requires a primaryKey", null));
    } else if (!suitable.contains(name)) {
      problems.add(
          Problem.of(
              path,
              "\"" + name + "\" is not a timestamp or integer column outside the primary key",
              Suggestion.hint(name, suitable).orElse(null)));
    }
  }

  private static void checkRowRetention(String name, List<Column> columns, List<Problem> problems) {
    List<String> temporal =
        columns.stream()
            .filter(column -> TEMPORAL.matcher(column.type().strip()).matches())
            .map(Column::name)
            .toList();
    if (!temporal.contains(name)) {
      boolean defined = columns.stream().anyMatch(column -> column.name().equals(name));
      problems.add(
          Problem.of(
              "spec.retention.rows.column",
              "\""
                  + name
                  + (defined
                      ? "\" is not a date or timestamp column"
                      : "\" is not defined in columns"),
              Suggestion.hint(name, temporal).orElse(null)));
    }
  }

  private static void checkLoad(
      String path, LoadSource source, List<String> columns, List<Problem> problems) {
    try {
      LoadLocation unused = LoadLocation.parse(source.source());
    } catch (WeirException e) {
      problems.add(Problem.of(path + ".source", e.getMessage(), e.hint()));
    }
    if (source.rowNumberColumn() != null && !columns.contains(source.rowNumberColumn())) {
      problems.add(
          Problem.of(
              path + ".rowNumberColumn",
              "\"" + source.rowNumberColumn() + "\" is not defined in columns",
              Suggestion.hint(source.rowNumberColumn(), columns).orElse(null)));
    }
  }
}
