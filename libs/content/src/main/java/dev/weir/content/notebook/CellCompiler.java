package dev.weir.content.notebook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.dashboard.Calendars;
import dev.weir.content.dashboard.ChartQuery;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.ResultOptions;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellChart;
import dev.weir.crds.notebook.CellPreparer;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.PreparedCell;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.report.rows.ReportView.Output;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the cells of notebooks. A chart's structured query contains the statement of its query
 * cell, so it aggregates all rows of that cell. All cells run in the time zone of one calendar;
 * otherwise a chart could disagree with the cell that it aggregates. Thread-safe.
 */
public final class CellCompiler implements CellPreparer {
  private final SourceResolver sources;

  public CellCompiler(SourceResolver sources) {
    this.sources = sources;
  }

  /**
   * A prepared cell.
   *
   * @param query the compiled structured query of a chart; null for a query cell
   */
  public record CompiledCell(PreparedCell prepared, @Nullable CompiledQuery query) {}

  /**
   * The inputs that all cells of a notebook share.
   *
   * @param tables see {@link CellStatement#tables}
   */
  public record Context(
      Caller caller,
      NotebookSpec spec,
      Predicate<String> tables,
      EffectiveCalendar calendar,
      Instant now) {}

  /** Returns the context for running cells now, in the warehouse's calendar. */
  public Context context(Caller caller, NotebookSpec spec, Predicate<String> tables) {
    return new Context(
        caller, spec, tables, sources.calendars().load(caller.tenant()), Instant.now());
  }

  @Override
  public PreparedCell prepare(
      Caller caller, NotebookSpec spec, Cell cell, Origin origin, Predicate<String> tables) {
    return compile(context(caller, spec, tables), cell, origin, Output.RENDERED).prepared();
  }

  /**
   * Compiles a cell, and fails like {@link #prepare}.
   *
   * @param output the use of a chart's rows
   */
  public CompiledCell compile(Context context, Cell cell, Origin origin, Output output) {
    NotebookSpec spec = context.spec();
    CellChart chart = cell.chart();
    Cell source = chart == null ? cell : findSource(spec, chart);
    CellStatement statement = CellStatement.of(spec, source, context.tables());
    QueryRequest request =
        statement.request(context.caller(), spec, origin).withTimeZone(context.calendar().zone());
    String sql = Objects.requireNonNull(source.sql());
    if (chart == null) {
      return new CompiledCell(new PreparedCell(cell.name(), sql, statement, request), null);
    }
    sources.requireDuckDb(request.cluster());
    StructuredQuery structured = Objects.requireNonNull(chart.structuredQuery()).on(chart.query());
    CompiledQuery query =
        QueryCompiler.compile(
            structured,
            ResultSource.source(chart.query()),
            Calendars.at(context.calendar(), context.now()),
            switch (output) {
              case ROWS -> ResultOptions.markingComparisons(structured);
              case FILE -> ResultOptions.FILE;
              case RENDERED -> ResultOptions.forDisplay(chart.type());
            });
    ObjectNode definition = JsonMappers.STRICT.createObjectNode().put("sql", sql);
    definition.set("type", JsonMappers.STRICT.valueToTree(chart.type()));
    definition.set("structuredQuery", JsonMappers.STRICT.valueToTree(chart.structuredQuery()));
    definition.set("calendar", JsonMappers.STRICT.valueToTree(context.calendar()));
    QueryRequest aggregating =
        request
            .withSql(ResultSource.bind(query.sql(), statement.sql()))
            .withRowsMax(ChartQuery.rowsToRender(chart.toChart(cell.name())));
    return new CompiledCell(
        new PreparedCell(cell.name(), definition.toString(), statement, aggregating), query);
  }

  private static Cell findSource(NotebookSpec spec, CellChart chart) {
    return spec.cells().stream()
        .filter(cell -> cell.name().equals(chart.query()) && cell.hasStatement())
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "The cell '" + chart.query() + "' has no query.",
                    "Write a query in that cell, or choose another cell for the chart."));
  }
}
