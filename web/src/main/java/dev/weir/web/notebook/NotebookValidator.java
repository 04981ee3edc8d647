package dev.weir.web.notebook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentValidation;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.EncodingChecks;
import dev.weir.content.notebook.CellCompiler;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellChart;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.Parameter;
import dev.weir.crds.validation.Problem;
import dev.weir.web.chart.QueryChecks;
import dev.weir.web.content.ContentStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Validates a notebook. An invalid SQL statement is only reported in the notebook's status and does
 * not prevent saving, because a notebook may contain unfinished work. Thread-safe.
 */
final class NotebookValidator implements ContentStore.Validator<Notebook> {
  private static final String STRUCTURED = ".structuredQuery";

  /** After this time, the notebook is saved without a check of its remaining cells. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Function<QueryRequest, StatementDescription> describer;
  private final CellCompiler compiler;
  private final String publicUrl;

  /**
   * Creates the validator.
   *
   * @param describer describes a statement through the gateway
   * @param publicUrl base URL of the web UI, without a trailing slash
   */
  NotebookValidator(
      Function<QueryRequest, StatementDescription> describer,
      CellCompiler compiler,
      String publicUrl) {
    this.compiler = compiler;
    this.describer = describer;
    this.publicUrl = publicUrl;
  }

  @Override
  public ContentValidation validate(Caller caller, Slug slug, Notebook notebook) {
    NotebookSpec spec = notebook.getSpec();
    Origin origin = new Origin(Origin.Kind.NOTEBOOK, slug.label(), null);
    QueryChecks queries =
        new QueryChecks(describer, caller, spec.namespace(), spec.computeClusterRef(), origin);
    Predicate<String> tables = CellStatement.tables(describer, caller, spec.namespace());
    Map<String, Optional<StatementDescription>> rows = new HashMap<>();
    CellStubs cells = new CellStubs(spec);
    Instant deadline = Instant.now().plus(TIMEOUT);
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < spec.cells().size(); i++) {
      Cell cell = spec.cells().get(i);
      String owner = "cell \"" + cell.name() + "\"";
      String at = "spec.cells[" + i + "]";
      String path = at + ".chart";
      ClientDisconnect.requireConnected();
      if (Instant.now().isAfter(deadline)) {
        String text = "this and later cells were not checked within " + TIMEOUT.toSeconds() + " s";
        queries.problems().add(Problem.of(at, text, "run them to check them"));
        break;
      }
      if (cell.hasStatement()) {
        rows.put(cell.name(), describe(at + ".sql", owner, cell, cells, queries, tables));
      } else if (cell.chart() != null && spec.runs(cell)) {
        try {
          String sql = compiler.prepare(caller, cells.spec(), cell, origin, tables).request().sql();
          // If the query cell is invalid, its own problem is the only one to report.
          rows.put(
              cell.name(),
              rows.get(cell.chart().query())
                  .flatMap(_ -> queries.describeCompiled(path + STRUCTURED, owner, () -> sql)));
        } catch (WeirException e) {
          // A syntax error is in the query cell, whose unfinished SQL must not prevent saving.
          if (e.code() != ErrorCode.SYNTAX_ERROR) {
            problems.add(QueryChecks.toProblem(path + STRUCTURED, owner + ": ", e));
          }
        }
      }
      problems.addAll(encoding(path, cell, rows));
    }
    describeOptions(spec, queries);
    ObjectNode status = JsonNodeFactory.instance.objectNode();
    status.put("cells", spec.cells().size());
    status.put("url", publicUrl + "/n/" + slug.text());
    if (!queries.problems().isEmpty()) {
      Problem first = queries.problems().getFirst();
      boolean pivots =
          Stream.concat(
                  spec.cells().stream().map(Cell::sql),
                  spec.parameters().stream().map(Parameter::optionsSql))
              .anyMatch(sql -> sql != null && StatusText.mayPivot(sql));
      status.put(
          "lastError",
          pivots
              ? first.path() + " is invalid: " + StatusText.omitted("running it")
              : first.text());
    }
    return new ContentValidation(
        spec.title(),
        spec.folder(),
        spec.cells().size(),
        queries.relations(),
        problems,
        status,
        ContentValidation.sharing(spec.visibility(), spec.grants()));
  }

  /** Stops at the first cell that writes, because it may create the tables of the later cells. */
  @Override
  public List<Problem> listQueryProblems(Caller caller, Slug slug, Notebook notebook) {
    NotebookSpec spec = notebook.getSpec();
    Predicate<String> tables = CellStatement.tables(describer, caller, spec.namespace());
    Function<QueryRequest, StatementDescription> onCluster =
        QueryChecks.onCluster(describer, spec.computeClusterRef());
    Origin origin = new Origin(Origin.Kind.NOTEBOOK, slug.label(), null);
    QueryChecks options =
        new QueryChecks(describer, caller, spec.namespace(), spec.computeClusterRef(), origin);
    describeOptions(spec, options);
    List<Problem> problems = new ArrayList<>(options.problems());
    CellStubs cells = new CellStubs(spec);
    Map<String, Optional<StatementDescription>> rows = new HashMap<>();
    for (int i = 0; i < spec.cells().size(); i++) {
      Cell cell = spec.cells().get(i);
      String path = "spec.cells[" + i + "]";
      if (cell.chart() != null && cell.hasResult() && rows.containsKey(cell.chart().query())) {
        try {
          QueryRequest request =
              compiler.prepare(caller, cells.spec(), cell, origin, tables).request();
          rows.put(cell.name(), Optional.of(onCluster.apply(request.withCluster(null))));
        } catch (WeirException e) {
          problems.add(
              QueryChecks.toProblem(
                  path + ".chart" + STRUCTURED, "cell \"" + cell.name() + "\": ", e));
        }
      }
      problems.addAll(encoding(path + ".chart", cell, rows));
      CellStatement statement =
          cell.hasStatement() ? cells.prepare(path + ".sql", cell, tables, problems) : null;
      if (statement == null) {
        continue;
      }
      try {
        StatementDescription described =
            onCluster.apply(statement.request(caller, spec, origin).withCluster(null));
        if (described.effect().writes()) {
          break;
        }
        rows.put(cell.name(), Optional.of(described).filter(found -> !found.columns().isEmpty()));
      } catch (WeirException e) {
        Problem problem = QueryChecks.toProblem(path + ".sql", "cell \"" + cell.name() + "\": ", e);
        // Any other failure may be caused by the default value of a parameter.
        if (statement.parameters().isEmpty()
            || e.code() == ErrorCode.COLUMN_NOT_FOUND
            || problem.code() == ErrorCode.TABLE_NOT_FOUND) {
          problems.add(problem);
        }
      }
      cells.checked(cell, statement, rows.getOrDefault(cell.name(), Optional.empty()));
    }
    return problems;
  }

  private static void describeOptions(NotebookSpec spec, QueryChecks queries) {
    for (int i = 0; i < spec.parameters().size(); i++) {
      Parameter parameter = spec.parameters().get(i);
      if (parameter.optionsSql() != null) {
        var unused =
            queries.describe(
                "spec.parameters[" + i + "].optionsSql",
                "parameter \"" + parameter.name() + "\"",
                parameter.optionsSql());
      }
    }
  }

  private static Optional<StatementDescription> describe(
      String path,
      String owner,
      Cell cell,
      CellStubs cells,
      QueryChecks queries,
      Predicate<String> tables) {
    CellStatement statement = cells.prepare(path, cell, tables, queries.problems());
    if (statement == null) {
      return Optional.empty();
    }
    // A statement with parameters cannot be described until they have values.
    Optional<StatementDescription> description =
        statement.parameters().isEmpty()
            ? queries.describe(path, owner, statement.sql())
            : Optional.empty();
    cells.checked(cell, statement, description);
    return description;
  }

  private static List<Problem> encoding(
      String path, Cell cell, Map<String, Optional<StatementDescription>> rows) {
    CellChart chart = cell.chart();
    if (chart == null) {
      return List.of();
    }
    return rows.getOrDefault(cell.hasResult() ? cell.name() : chart.query(), Optional.empty())
        .map(
            description ->
                EncodingChecks.check(path, chart.toChart(cell.name()), description.columns()))
        .orElse(List.of());
  }
}
