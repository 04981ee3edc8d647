package dev.weir.engine.gateway.trino;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.Execution;
import dev.weir.engine.analyzer.command.Sources;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterDefinitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Extracts the query that a Trino cluster evaluates for a write. Stateless. */
public final class TrinoWrites {
  private TrinoWrites() {}

  /**
   * Returns the command's query, or empty if it has none. The rest of the statement is replaced by
   * spaces, so that errors keep their positions.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if a Trino cluster cannot run the command
   */
  public static Optional<String> query(
      Command command, QueryContext context, ClusterDefinitions definitions) {
    Execution execution = command.descriptor().execution();
    String refused = execution.trinoRefusal();
    if (refused == null && context.request().parameterRows() != null) {
      refused = command.kind() + " for a batch of parameter rows";
    }
    if (refused != null) {
      throw unsupported(refused, context.request().cluster(), definitions);
    }
    if (!execution.queryOnTrino()) {
      return Optional.empty();
    }
    Sources sources = execution.sources();
    List<SqlSlice> slices = new ArrayList<>(sources.expressions());
    if (sources.with() != null) {
      slices.addFirst(sources.with().clause());
    }
    return Optional.of(only(context.request().sql(), slices));
  }

  /** Returns the error for work that needs a native cluster. */
  public static WeirException unsupported(
      String work, @Nullable String cluster, ClusterDefinitions definitions) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        work
            + " cannot run on cluster "
            + cluster
            + ", which uses Trino's SQL dialect and only reads tables",
        "Use a native cluster, where DuckDB's dialect applies: "
            + String.join(", ", definitions.nativeNames())
            + ".");
  }

  private static String only(String sql, List<SqlSlice> slices) {
    StringBuilder text = new StringBuilder(sql.length());
    for (SqlSlice slice : slices) {
      while (text.length() < slice.offset()) {
        text.append(sql.charAt(text.length()) == '\n' ? '\n' : ' ');
      }
      text.append(slice.text());
    }
    return text.toString();
  }
}
