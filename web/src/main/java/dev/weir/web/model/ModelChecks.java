package dev.weir.web.model;

import dev.weir.content.query.JsonRows;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.model.CalculatedColumn;
import dev.weir.crds.model.JoinKey;
import dev.weir.crds.model.JoinStatus;
import dev.weir.crds.model.ModelField;
import dev.weir.crds.model.ModelJoin;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Suggestion;
import dev.weir.types.SqlType;
import dev.weir.web.api.catalog.CatalogColumn;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.chart.QueryChecks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a model against its tables, with the privileges of one caller. Use one instance per model.
 * Not thread-safe.
 */
final class ModelChecks {
  /**
   * Longer statements are not described once the model is known to be invalid. The columns that
   * precede one which expands too far are almost as long, and each takes seconds to bind.
   */
  private static final int INVALID_MODEL_CHARS_MAX = 4_000;

  private final QueryGateway gateway;
  private final CatalogService catalog;
  private final Caller caller;
  private final QuerySource source;
  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> relations = new TreeSet<>();
  private final Set<String> fields = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
  private final List<JoinStatus> joins = new ArrayList<>();

  ModelChecks(QueryGateway gateway, CatalogService catalog, Caller caller, QuerySource source) {
    this.gateway = gateway;
    this.catalog = catalog;
    this.caller = caller;
    this.source = source;
  }

  /**
   * Returns the model's problems.
   *
   * @param readData whether to verify that join keys are unique, which needs a compute node
   * @throws WeirException if the gateway fails for a reason unrelated to the model
   */
  List<Problem> run(boolean readData) {
    describe("spec.table", () -> ModelStatements.columnsOf(source.table()))
        .ifPresent(
            base -> {
              checkNames(base.columns());
              base.columns().forEach(column -> fields.add(column.name()));
            });
    for (int i = 0; i < source.joins().size() && problems.isEmpty(); i++) {
      checkJoin("spec.joins[" + i + "]", source.joins().get(i), readData);
    }
    // The statements below would only repeat the problems of a table or join.
    if (problems.isEmpty()) {
      checkExpressions();
      checkFields();
    }
    return problems;
  }

  private void checkFields() {
    source.columns().forEach(column -> fields.add(column.name()));
    List<String> declared = source.fields().stream().map(ModelField::name).toList();
    requireUnique("spec.fields", declared, List.of(), "an earlier entry");
    for (int i = 0; i < declared.size(); i++) {
      String name = declared.get(i);
      if (!fields.contains(name)) {
        problems.add(
            Problem.of(
                "spec.fields[" + i + "].name",
                "the model has no field \"" + name + "\"",
                Suggestion.hint(name, List.copyOf(fields))
                    .orElse(
                        "name a column of the base table, JOIN.COLUMN or a calculated column")));
      }
    }
  }

  private void checkExpressions() {
    Map<String, Supplier<String>> statements = new LinkedHashMap<>();
    for (int i = 0; i < source.columns().size(); i++) {
      String name = source.columns().get(i).name();
      statements.put(
          "spec.columns[" + i + "].expression", () -> ModelStatements.field(source, name));
    }
    for (int i = 0; i < source.measures().size(); i++) {
      String name = source.measures().get(i).name();
      statements.put("spec.measures[" + i + "]", () -> ModelStatements.measure(source, name));
    }
    boolean invalid = statements.values().stream().anyMatch(sql -> length(sql).isEmpty());
    statements.forEach(
        (path, sql) -> {
          if (!invalid || length(sql).orElse(0) <= INVALID_MODEL_CHARS_MAX) {
            describe(path, sql);
          }
        });
  }

  /** Returns the length of a statement; empty if an invalid expression prevents writing it. */
  private static OptionalInt length(Supplier<String> sql) {
    try {
      return OptionalInt.of(sql.get().length());
    } catch (WeirException invalid) {
      return OptionalInt.empty();
    }
  }

  /** Returns the sorted tables that the model reads, after {@link #run}. */
  List<String> relations() {
    return List.copyOf(relations);
  }

  /** Returns the tables behind each join, after {@link #run}. */
  List<JoinStatus> joins() {
    return joins;
  }

  private void checkNames(List<ResultColumn> base) {
    List<String> columns = base.stream().map(ResultColumn::name).toList();
    List<String> qualifiers =
        Stream.concat(
                Stream.of(source.table().name()),
                columns.stream()
                    .filter(name -> name.contains("."))
                    .map(name -> name.substring(0, name.indexOf('.'))))
            .toList();
    requireUnique(
        "spec.joins",
        source.joins().stream().map(ModelJoin::name).toList(),
        qualifiers,
        "the base table or another join");
    requireUnique(
        "spec.columns",
        source.columns().stream().map(CalculatedColumn::name).toList(),
        columns,
        "another column");
    requireUnique(
        "spec.measures",
        source.measures().stream().map(ModelMeasure::name).toList(),
        List.of(),
        "another measure");
  }

  private void requireUnique(String path, List<String> names, List<String> taken, String owner) {
    Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    seen.addAll(taken);
    for (int i = 0; i < names.size(); i++) {
      if (!seen.add(names.get(i))) {
        problems.add(
            Problem.of(
                path + "[" + i + "].name",
                "\"" + names.get(i) + "\" is the name of " + owner,
                "choose another name"));
      }
    }
  }

  private void checkJoin(String path, ModelJoin join, boolean readData) {
    Optional<StatementDescription> table =
        describe(path + ".table", () -> ModelStatements.columnsOf(source.tableOf(join)));
    if (table.isEmpty()) {
      return;
    }
    joins.add(new JoinStatus(join.name(), table.get().tables()));
    table.get().columns().forEach(column -> fields.add(join.name() + "." + column.name()));
    for (int i = 0; i < join.keys().size(); i++) {
      checkKey(path + ".keys[" + i + "]", join, join.keys().get(i), table.get().columns());
    }
    if (problems.isEmpty()
        && describe(path, () -> ModelStatements.join(source, join)).isPresent()
        && readData
        && !coversPrimaryKey(join)) {
      attempt(path, () -> checkUnique(join))
          .flatMap(Function.identity())
          .ifPresent(
              message ->
                  problems.add(
                      Problem.of(
                          path + ".keys",
                          message,
                          "join on columns that are unique in that table, or make it the base table")));
    }
  }

  /** Reads rows, whose values must not reach the model's status. */
  private Optional<String> checkUnique(ModelJoin join) {
    String sql = ModelStatements.duplicateKeys(source, join);
    try {
      return findDuplicateKeys(gateway, request(caller, source, sql), source, join);
    } catch (WeirException e) {
      throw StatusText.mayQuoteRows(e.code())
          ? StatusText.hide(e, "a query of the keys of " + source.tableOf(join).text())
          : e;
    }
  }

  private void checkKey(String path, ModelJoin join, JoinKey key, List<ResultColumn> columns) {
    Optional<String> many =
        describe(path + ".field", () -> ModelStatements.field(source, key.field()))
            .map(field -> field.columns().getFirst().type());
    Optional<String> one =
        columns.stream()
            .filter(column -> column.name().equalsIgnoreCase(key.column()))
            .map(ResultColumn::type)
            .findFirst();
    if (one.isEmpty()) {
      problems.add(
          Problem.of(
              path + ".column",
              "the table "
                  + source.tableOf(join).text()
                  + " has no column \""
                  + key.column()
                  + "\"",
              Suggestion.hint(key.column(), columns.stream().map(ResultColumn::name).toList())
                  .orElse(null)));
    } else if (many.isPresent() && !isComparable(many.get(), one.get())) {
      // An implicit cast can make different keys equal, as for '1' and '01'.
      problems.add(
          Problem.of(
              path,
              "\"%s\" has type %s, but \"%s\" has type %s"
                  .formatted(key.field(), many.get(), key.column(), one.get()),
              "join on a calculated column that casts the field to " + one.get()));
    }
  }

  private static boolean isComparable(String first, String second) {
    return first.equals(second)
        || (SqlType.of(first).isExactNumber() && SqlType.of(second).isExactNumber());
  }

  private boolean coversPrimaryKey(ModelJoin join) {
    TableName table = source.tableOf(join);
    List<CatalogColumn> key =
        catalog.findColumns(caller, table.namespace(), table.name()).orElse(List.of()).stream()
            .filter(CatalogColumn::key)
            .toList();
    return !key.isEmpty()
        && key.stream()
            .allMatch(
                column ->
                    join.keys().stream()
                        .anyMatch(used -> used.column().equalsIgnoreCase(column.name())));
  }

  /** Runs the count of a join's duplicate keys, and describes them if there are any. */
  static Optional<String> findDuplicateKeys(
      QueryGateway gateway, QueryRequest count, QuerySource source, ModelJoin join) {
    long duplicates = JsonRows.read(gateway, count).path(0).path(0).asLong();
    String key = join.keys().stream().map(JoinKey::column).collect(Collectors.joining(", "));
    return duplicates == 0
        ? Optional.empty()
        : Optional.of(
            "the join \"%s\" would multiply measures, because %s is not unique in %s (repeated values: %s)"
                .formatted(join.name(), key, source.tableOf(join).text(), duplicates));
  }

  /** Returns the request for a statement that inspects a source. */
  static QueryRequest request(Caller caller, QuerySource source, String sql) {
    return QueryRequest.of(caller, sql, Origin.PREVIEW)
        .withDefaultNamespace(source.namespace())
        .withRowsMax(1);
  }

  private Optional<StatementDescription> describe(String path, Supplier<String> sql) {
    Optional<StatementDescription> description =
        attempt(path, () -> gateway.describe(request(caller, source, sql.get())));
    description.ifPresent(found -> relations.addAll(found.tables()));
    return description;
  }

  private <T> Optional<T> attempt(String path, Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (WeirException e) {
      problems.add(QueryChecks.toProblem(path, "", e));
      return Optional.empty();
    }
  }
}
