package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.check.ComparedValues;
import dev.weir.engine.analyzer.check.RealComparisons;
import dev.weir.engine.analyzer.check.RoundedParameters;
import dev.weir.engine.analyzer.check.StringComparisons;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.planner.Int96Columns;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the warnings of a statement that DuckDB runs, and refuses the statement if its client
 * needs a warning that it cannot receive. Stateless.
 */
public final class StatementWarnings {
  private StatementWarnings() {}

  /** Returns the warnings about values. They need no plan, so a cached result has them too. */
  public static List<Warning> ofValues(
      ParsedStatement statement, Resolution resolution, QueryContext context) {
    List<@Nullable Object> parameters = ComparedValues.parametersOf(context.request());
    List<String> differences =
        Stream.of(
                RealComparisons.warnings(statement, resolution, parameters),
                StringComparisons.inDuckDb(statement, resolution, parameters),
                RoundedParameters.warnings(
                    statement, context.translated() ? parameters : List.of()))
            .flatMap(List::stream)
            .distinct()
            .toList();
    List<String> losses = Int96Columns.warnings(statement, resolution);
    if (!losses.isEmpty() && statement.mode() == Dialect.Mode.RUN && !context.deliversWarnings()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "values may lose digits, and Flight SQL cannot send the warning: " + losses.getFirst(),
          "Use the PostgreSQL protocol or REST, or list only other columns by name, without * in the query and its views.");
    }
    // A translated view keeps its dialect in every session.
    QueryContext reader =
        !differences.isEmpty() && resolution.hasTranslatedView()
            ? context.withTranslated(true)
            : context;
    return Stream.concat(
            reader.checkDifferences(differences).stream(),
            losses.stream().map(WarningCode.LOSSY_CONVERSION::of))
        .toList();
  }

  /** Returns all warnings of the query inside a command. */
  static List<Warning> ofPlan(
      SessionFactory sessions,
      ParsedStatement statement,
      StatementPlan plan,
      QueryContext context) {
    return Stream.of(
            ofValues(statement, plan.resolution(), context).stream(),
            RoundingCasts.find(sessions, context, statement, plan.resolution()).stream(),
            context.checkDifferences(SequenceCalls.warnings(statement)).stream(),
            plan.hot().values().stream()
                .flatMap(scan -> scan.warnings().stream())
                .map(WarningCode.LOSSY_CONVERSION::of))
        .flatMap(warnings -> warnings)
        .toList();
  }
}
